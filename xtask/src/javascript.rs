//! Lints our JavaScript files, and type-checks those of the site. `web/vendor` is left as it is published.

use anyhow::Result;

use crate::{packages, run};

const TOOLS: [&str; 3] = ["oxlint@1.16.0", "typescript@5.9.2", "@types/serviceworker@0.0.152"];

/// Installs the tools from npm into cargo's target folder, and runs them.
pub fn check() -> Result<()> {
    packages::ensure(packages::CLIENTS)?;
    let folder = run::target().join("tools/javascript");
    let install = ["install", "--no-audit", "--no-fund", "--prefer-offline", "--prefix"];
    run::run(run::command("npm").args(install).arg(&folder).args(TOOLS))?;
    let modules = folder.join("node_modules");
    let tool = |name: &str| run::command(modules.join(".bin").join(name));

    let files =
        run::output(run::command("git").args(["ls-files", "*.js", "*.mjs", ":!web/vendor"]))?;
    run::run(tool("oxlint").arg("--deny-warnings").args(files.lines()))?;

    let tsc = || {
        let mut tsc = tool("tsc");
        tsc.args(["--noEmit", "--allowJs", "--checkJs", "--strict", "--target", "es2022"]);
        tsc.args(["--module", "es2022", "web/workers.d.ts"]);
        tsc
    };
    let page_scripts = files.lines().filter(|file| file.starts_with("web/js/"));
    let page_options = ["--lib", "es2022,dom,dom.iterable", "--moduleDetection", "force"];
    run::run(tsc().args(page_options).args(page_scripts))?;
    // The two kinds of worker have different globals.
    run::run(tsc().args(["--lib", "es2022,webworker", "web/job-worker.js"]))?;
    let globals = modules.join("@types/serviceworker/index.d.ts");
    run::run(tsc().args(["--lib", "es2022", "web/worker.js"]).arg(globals))
}
