//! A third language takes only new files and one line.
//!
//! The test adds a throwaway language to a copy of the repository: Chinese, with every character
//! replaced by the same one. The program and the page must then show the Chinese text, masked in
//! the same way. A text that does not come from a translated file would be English or real Chinese.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use slotscope_tests::{
    browser::{self, DESKTOP, id},
    paths,
};

use super::{Lab, is_han, open};

/// ISO 639 reserves this code for private use.
const LANG: &str = "qaa";
const LINE: &str = r#"Qaa: "qaa", "qaa", "囗囗", "", Han;"#;
const MASK: char = '囗';

const COMMANDS: [&str; 9] = [
    "sheet",
    "sheet failover",
    "sheet 18",
    "drill",
    "drill 08 --simulated",
    "repairs",
    "repairs takeover",
    "explain tests/data/incidents/master-killed-redis-7.0-0/node-1.log",
    "explain core/tests/cluster-nodes/redis-7.0-failed.txt",
];
/// Routes, and the test id of an element with text.
const SCREENS: [(&str, &str); 7] = [
    ("learn", "map-lesson"),
    ("learn/09?at=votes", "lesson"),
    ("situations", "situation"),
    ("explain", "explain"),
    ("repairs/takeover", "repair"),
    ("drills", "drill-cell"),
    ("drills/02", "drill-alert"),
];
/// Pages without the app.
const STATIC_PAGES: [&str; 5] =
    ["answers/", "answers/wait/", "errors/moved/", "teach/", "install/"];

fn mask(text: &str) -> String {
    text.chars().map(|c| if is_han(c) { MASK } else { c }).collect()
}

fn stdout(command: &mut Command) -> String {
    let output = command.stdin(Stdio::null()).stderr(Stdio::inherit()).output().unwrap();
    String::from_utf8(output.stdout).unwrap()
}

/// Copies the repository to `copy`, and adds the language.
fn add_language(copy: &Path) {
    let files = stdout(Command::new("git").arg("ls-files").current_dir(paths::root()));
    let write = |name: &str, bytes: &[u8]| {
        fs::create_dir_all(copy.join(name).parent().unwrap()).unwrap();
        fs::write(copy.join(name), bytes).unwrap();
    };
    for name in files.lines() {
        let bytes = fs::read(paths::root().join(name)).unwrap();
        write(name, &bytes);
        // With a new time, cargo would compile the unchanged core again on every run.
        let modified = fs::metadata(paths::root().join(name)).unwrap().modified().unwrap();
        fs::File::open(copy.join(name)).unwrap().set_modified(modified).unwrap();
        let translation =
            name.replace("/zh/", &format!("/{LANG}/")).replace(".zh.", &format!(".{LANG}."));
        if let (true, Ok(text)) = (translation != name, str::from_utf8(&bytes)) {
            let text = mask(text).replace("\nlang: zh\n", &format!("\nlang: {LANG}\n"));
            write(&translation, text.as_bytes());
        }
    }
    let list = fs::read_to_string(copy.join("tutorial/src/lang.rs")).unwrap();
    write(
        "tutorial/src/lang.rs",
        list.replacen("Han;\n", &format!("Han;\n{LINE}\n"), 1).as_bytes(),
    );
}

/// Builds the program and the page with the new language, and returns their paths.
fn build() -> (PathBuf, PathBuf) {
    let [copy, target] = ["source", "target"].map(|it| paths::target().join("language").join(it));
    if copy.exists() {
        fs::remove_dir_all(&copy).unwrap();
    }
    add_language(&copy);
    for args in ["build --quiet --workspace --bin slotscope", "lab-build --dev"] {
        let mut cargo = paths::cargo();
        cargo.args(args.split(' ')).current_dir(&copy).env("CARGO_TARGET_DIR", &target);
        assert!(cargo.status().unwrap().success(), "cargo {args}");
    }
    (target.join("debug/slotscope"), copy.join("web/dist"))
}

#[test]
#[ignore = "builds the program and the page again: cargo lab-test language"]
fn a_new_language_takes_only_new_files_and_one_line() {
    let (program, dist) = build();
    for args in COMMANDS {
        let [chinese, new] = ["zh", LANG].map(|lang| {
            let mut command = Command::new(&program);
            stdout(command.args(args.split(' ')).env("LC_ALL", lang).current_dir(paths::root()))
        });
        assert!(new.contains(MASK), "slotscope {args}: {new}");
        assert_eq!(new.replace(LANG, "zh"), mask(&chinese), "slotscope {args}");
    }
    paths::use_program(program);
    let lab = Lab::with_dist(Some(&dist));
    let homes = ["zh", LANG].map(|lang| (lang, lab.url(lang, "")));
    let address = lab.address.clone();
    browser::drive("third-language", &DESKTOP, |page| async move {
        for (route, testid) in SCREENS {
            let mut texts = Vec::new();
            for (lang, home) in &homes {
                open(&page, &format!("{home}{route}"), lang).await;
                let mut text = page.poll(route, async || page.text(&id(testid)).await).await;
                // Where lines may break depends on the words.
                text.retain(char::is_alphanumeric);
                texts.push(text);
            }
            assert!(texts[1].contains(MASK), "{route}: {}", texts[1]);
            assert_eq!(texts[1], mask(&texts[0]), "{route}");
        }
        for path in STATIC_PAGES {
            let text = async |lang: &str| {
                page.goto(&format!("{address}/{lang}/{path}")).await;
                page.text("main").await.unwrap().replace(|c: char| !c.is_alphanumeric(), "")
            };
            assert_eq!(text(LANG).await, mask(&text("zh").await), "{path}");
        }
    });
}
