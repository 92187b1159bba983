//! Installs the system packages that tests need.
//!
//! On Debian this runs apt-get, as root or through passwordless sudo, and asks first if there is a
//! terminal. Otherwise the error says what to install. Tests are never skipped for a missing
//! program.

use std::{
    io::{self, IsTerminal as _},
    process::Command,
    sync::atomic::{AtomicBool, Ordering},
};

use anyhow::{Result, bail};

use crate::run;

/// A program, and the Debian package that brings it.
#[derive(Clone, Copy, Debug)]
pub struct Requirement {
    /// A program on the path, or the absolute path of a file.
    pub program: &'static str,
    /// Its package.
    pub package: &'static str,
}

/// A real peer, and the real tools that talk to it.
pub const REDIS: &[Requirement] = &[
    Requirement { program: "redis-server", package: "redis-server" },
    Requirement { program: "redis-cli", package: "redis-tools" },
    Requirement { program: "redis-benchmark", package: "redis-tools" },
];

/// Tools to set up a network namespace and drop packets in it.
pub const NETWORK: &[Requirement] = &[
    Requirement { program: "/usr/sbin/ip", package: "iproute2" },
    Requirement { program: "/usr/sbin/nft", package: "nftables" },
];

/// The languages of the client libraries, with their package managers.
pub const CLIENTS: &[Requirement] = &[
    Requirement { program: "python3", package: "python3" },
    Requirement { program: "pip3", package: "python3-pip" },
    Requirement { program: "node", package: "nodejs" },
    Requirement { program: "npm", package: "npm" },
];

/// A cross compiler for Windows, and Wine.
pub const WINE: &[Requirement] = &[
    Requirement { program: "x86_64-w64-mingw32-gcc", package: "gcc-mingw-w64-x86-64-win32" },
    Requirement { program: "wine", package: "wine" },
    Requirement { program: "/usr/lib/wine/wine64", package: "wine64" },
];

/// A Chinese font, for the browser and the preview cards.
pub const CHINESE_FONT: Requirement = Requirement {
    program: "/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc",
    package: "fonts-noto-cjk",
};

/// A browser, its driver, and a Chinese font.
pub const BROWSER: &[Requirement] = &[
    Requirement { program: "chromium", package: "chromium" },
    Requirement {
        program: "/usr/lib/chromium/chromium-headless-shell",
        package: "chromium-headless-shell",
    },
    Requirement { program: "chromedriver", package: "chromium-driver" },
    CHINESE_FONT,
    // For axe-core, the accessibility audit.
    Requirement { program: "npm", package: "npm" },
];

/// Installs the packages that are missing.
pub fn ensure(needs: &[Requirement]) -> Result<()> {
    let missing: Vec<&str> =
        needs.iter().filter(|need| !is_installed(need)).map(|need| need.package).collect();
    if missing.is_empty() { Ok(()) } else { install(&missing) }
}

fn is_installed(need: &Requirement) -> bool {
    if need.program.starts_with('/') {
        // Only Debian's place for it is known; elsewhere the system has its own fonts and browser.
        !is_debian() || std::path::Path::new(need.program).exists()
    } else {
        run::is_on_path(need.program)
    }
}

/// Installs Debian packages, or says what to do.
pub fn install(packages: &[&str]) -> Result<()> {
    let list = packages.join(" ");
    if !is_debian() || !run::is_on_path("apt-get") {
        bail!("please install what these Debian packages contain, then run this again: {list}");
    }
    if !can_be_root() {
        bail!("please run this once, then try again: sudo apt-get install {list}");
    }
    confirm_root(&format!("apt-get install {list}"))?;
    run::status(&format!("installing by apt-get: {list}"));
    // The package index of a fresh image can be years old. If it cannot be updated, try with the
    // old one.
    if run::run(as_root("apt-get").args(["update", "-qq"])).is_err() {
        run::status("apt-get cannot update its list of packages; going on with the one it has");
    }
    apt_install(packages)
}

/// Asks for confirmation before the first command that runs as root, if there is a terminal.
pub fn confirm_root(what: &str) -> Result<()> {
    static AGREED: AtomicBool = AtomicBool::new(false);
    let is_interactive = io::stdin().is_terminal() && io::stderr().is_terminal();
    if !is_interactive || AGREED.swap(true, Ordering::Relaxed) {
        return Ok(());
    }
    eprint!("To go on, this runs as root: {what}\nShall it? [Y/n] ");
    let mut answer = String::new();
    let length = io::stdin().read_line(&mut answer)?;
    // Zero bytes is end of input, not the Enter key.
    let is_yes = length > 0 && !answer.trim_start().to_lowercase().starts_with('n');
    if is_yes { Ok(()) } else { bail!("nothing was installed, as you wished") }
}

fn apt_install(packages: &[&str]) -> Result<()> {
    let mut command = as_root("env");
    command.args([
        "DEBIAN_FRONTEND=noninteractive",
        "apt-get",
        "install",
        "-y",
        "-qq",
        "--no-install-recommends",
        "-o",
        "Dpkg::Use-Pty=0",
    ]);
    run::run(command.args(packages).stdout(std::process::Stdio::null()))
}

/// Whether this is Debian.
pub fn is_debian() -> bool {
    std::fs::read_to_string("/etc/os-release")
        .is_ok_and(|text| text.lines().any(|line| line == "ID=debian"))
}

/// Whether [`as_root`] works without a password.
pub fn can_be_root() -> bool {
    is_root() || run::quiet(Command::new("sudo").args(["-n", "true"])).is_some()
}

/// A command with root's rights.
pub fn as_root(program: &str) -> Command {
    if is_root() {
        run::command(program)
    } else {
        let mut command = run::command("sudo");
        command.args(["-n", program]);
        command
    }
}

fn is_root() -> bool {
    run::quiet(Command::new("id").arg("-u")).as_deref() == Some("0")
}
