//! Checks that dependencies between modules point one way.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use super::{assert_none, files, is_test_file, module_name, root, syntax};

const CRATES: [&str; 7] =
    ["core", "native", "tutorial", "web", "web/site", "xtask", "xtask/bundler"];

/// A reference in shipped code.
struct Import {
    /// `file:line`
    location: String,
    /// The module in which it stands.
    from: Vec<String>,
    /// What it names. Names that the crate's root re-exports are followed to their module.
    path: Vec<String>,
    is_pattern: bool,
}

impl Import {
    /// The path below the crate's root, if it stays within the crate.
    fn target(&self) -> Option<&[String]> {
        self.path
            .split_first()
            .filter(|(first, rest)| *first == "crate" && !rest.is_empty())
            .map(|it| it.1)
    }
}

fn imports(folder: &str) -> Vec<Import> {
    let prefix = format!("{folder}/src/");
    let lib = fs::read_to_string(root().join(&prefix).join("lib.rs")).unwrap_or_default();
    let modules: Vec<&str> = lib.lines().filter_map(module_name).collect();
    let reexports: BTreeMap<String, Vec<String>> = syntax::references(&lib, &[])
        .into_iter()
        .map(|it| it.path.into_iter().filter(|segment| segment != "crate").collect::<Vec<_>>())
        .filter(|path| path.len() > 1 && modules.contains(&&*path[0]))
        .map(|path| (path[path.len() - 1].clone(), path))
        .collect();
    let mut all = Vec::new();
    for file in files(".rs").iter().filter(|file| !is_test_file(&file.path)) {
        let Some(inside) = file.path.strip_prefix(&prefix) else { continue };
        let parts = inside.trim_end_matches(".rs").split('/');
        let from: Vec<String> = parts
            .filter(|part| !["mod", "lib", "main"].contains(part))
            .map(str::to_owned)
            .collect();
        for syntax::Reference { line, mut path, is_pattern } in
            syntax::references(&file.text, &from)
        {
            if let Some(full) = path.get(1).and_then(|name| reexports.get(name))
                && path[0] == "crate"
            {
                path = [&path[..1], full, &path[2..]].concat();
            }
            let location = format!("{}:{line}", file.path);
            all.push(Import { location, from: from.clone(), path, is_pattern });
        }
    }
    assert!(!all.is_empty(), "there is no crate in {folder}");
    all
}

/// The imports that lie on a circle, or between two.
fn circular(mut edges: BTreeSet<(&str, &str)>) -> BTreeSet<String> {
    loop {
        let importers: BTreeSet<&str> = edges.iter().map(|(from, _)| *from).collect();
        let imported: BTreeSet<&str> = edges.iter().map(|(_, to)| *to).collect();
        let before = edges.len();
        edges.retain(|(from, to)| imported.contains(from) && importers.contains(to));
        if edges.len() == before {
            return edges.iter().map(|(from, to)| format!("{from} -> {to}")).collect();
        }
    }
}

#[test]
fn a_circle_is_found_and_a_chain_is_not() {
    assert!(circular([("a", "b"), ("b", "c"), ("a", "c")].into()).is_empty());
    let found = circular([("a", "b"), ("b", "a"), ("b", "c"), ("d", "a")].into());
    assert_eq!(Vec::from_iter(found), ["a -> b", "b -> a"]);
}

#[test]
fn top_level_modules_form_no_circle() {
    let mut found = Vec::new();
    for folder in CRATES {
        let imports = imports(folder);
        let edges = imports.iter().filter_map(|it| Some((&**it.from.first()?, &*it.target()?[0])));
        let circle = circular(edges.filter(|(from, to)| from != to).collect());
        found.extend(circle.iter().map(|edge| format!("{folder}: {edge}")));
    }
    assert_none("modules import each other", &found);
}

/// The layer of each module that a file of core declares below a `// Layer n:` comment.
fn layers(file: &str) -> BTreeMap<String, u32> {
    let text = fs::read_to_string(root().join("core/src").join(file)).unwrap_or_default();
    let mut layers = BTreeMap::new();
    let mut layer = None;
    for line in text.lines() {
        if let Some(rest) = line.strip_prefix("// Layer ") {
            layer = rest.split(':').next().and_then(|number| number.parse().ok());
        } else if let (Some(name), Some(layer)) = (module_name(line), layer) {
            layers.insert(name.to_owned(), layer);
        }
    }
    layers
}

#[test]
fn core_imports_only_from_lower_layers() {
    let top = layers("lib.rs");
    let inner: BTreeMap<&String, _> =
        top.keys().map(|name| (name, layers(&format!("{name}/mod.rs")))).collect();
    let is_upward = |import: &&Import| {
        let (Some(from), Some(to)) = (import.from.first(), import.target()) else { return false };
        let own = top.get(from).unwrap_or_else(|| panic!("{from} has no layer in core/src/lib.rs"));
        if *from != to[0] {
            return top.get(&to[0]).is_some_and(|theirs| theirs > own);
        }
        let layer = |path: &[String]| inner[from].get(path.get(1)?);
        layer(&import.from).zip(layer(to)).is_some_and(|(own, theirs)| theirs > own)
    };
    let imports = imports("core");
    let found = imports.iter().filter(is_upward);
    let found: Vec<_> =
        found.map(|it| format!("{}: {}", it.location, it.path.join("::"))).collect();
    assert_none("core imports from a higher layer", &found);
}

/// Where `folder` names `path` outside of the `allowed` folders of its `src`.
fn named_outside(folder: &str, paths: &[&str], allowed: &[&str]) -> Vec<String> {
    let is_wanted = |it: &Import| {
        let path = it.path.join("::");
        !path.contains("platform::")
            && paths.iter().any(|name| format!("::{path}::").contains(&format!("::{name}::")))
    };
    let is_allowed = |it: &Import| allowed.iter().any(|place| it.from.join("/").starts_with(place));
    let found = imports(folder).into_iter().filter(|it| is_wanted(it) && !is_allowed(it));
    found.map(|it| format!("{}: {}", it.location, it.path.join("::"))).collect()
}

#[test]
fn only_the_platform_modules_touch_the_system() {
    // `platform::fs::rename` waits for Windows to release the file.
    let system = ["rustix", "windows_sys", "sysinfo", "fs::rename"];
    let found = named_outside("native", &system, &["platform", "commands/drill/real"]);
    assert_none("only native/src/platform differs between systems", &found);
    let found = named_outside("web", &["web_sys"], &["platform", "paint", "class/browser"]);
    assert_none("only platform, paint and class/browser touch the browser", &found);
}

#[test]
fn only_drivers_match_effects() {
    let drivers = ["core/src/sim/", "core/src/io/", "native/src/server/"];
    let is_effect = |it: &Import| it.is_pattern && it.path.iter().any(|name| name == "Effect");
    let matched = CRATES.into_iter().flat_map(imports).filter(is_effect).map(|it| it.location);
    let (inside, outside): (Vec<_>, Vec<_>) =
        matched.partition(|location| drivers.iter().any(|driver| location.starts_with(driver)));
    assert!(!inside.is_empty(), "no driver matches an effect");
    assert_none("an effect is matched outside of the drivers", &outside);
}
