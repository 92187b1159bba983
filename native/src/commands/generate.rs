//! `slotscope completions` and `slotscope man`: both are made from the definition of the command line.

use std::{fs, path::PathBuf};

use anyhow::Context as _;
use clap::{Args, Command};
use clap_complete::Shell;

use crate::terminal::{print_bytes, print_line};

pub(crate) const COMPLETIONS_EXAMPLES: &str = "\
Examples:
  slotscope completions bash > ~/.local/share/bash-completion/completions/slotscope
  slotscope completions zsh > ~/.zfunc/_slotscope
  slotscope completions fish > ~/.config/fish/completions/slotscope.fish
  slotscope completions powershell | Out-String | Invoke-Expression

Make the folder first. For zsh it must be in your $fpath. For PowerShell, put the line into your $PROFILE.";

pub(crate) const MAN_EXAMPLES: &str = "\
Examples:
  slotscope man > slotscope.1
  slotscope man --out ~/.local/share/man/man1

The first writes the main page, for `man ./slotscope.1`. The second installs a page for each command.";

#[derive(Args, Debug)]
pub(crate) struct CompletionsArgs {
    /// The shell that will read the script.
    shell: Shell,
}

#[derive(Args, Debug)]
pub(crate) struct ManArgs {
    /// Write a page for each command into this folder.
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
}

pub(crate) fn completions(args: &CompletionsArgs, mut command: Command) {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut command, "slotscope", &mut script);
    // The reader may be gone (`| head`).
    drop(print_bytes(&script));
}

pub(crate) fn man(args: &ManArgs, command: Command) -> anyhow::Result<()> {
    let Some(folder) = &args.out else {
        let mut page = Vec::new();
        clap_mangen::Man::new(command).render(&mut page)?;
        drop(print_bytes(&page));
        return Ok(());
    };
    fs::create_dir_all(folder)
        .and_then(|()| clap_mangen::generate_to(command, folder))
        .with_context(|| format!("cannot write to {}", folder.display()))?;
    print_line(&format!("The man pages are in {}.", folder.display()));
    Ok(())
}
