//! `slotscope repairs`: prints the catalogue of repair procedures. It connects to nothing and changes nothing.

use anyhow::anyhow;
use clap::Args;
use slotscope_tutorial::repairs;

use crate::{
    lang::{Lang, t},
    terminal,
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope repairs                       all procedures, and when each applies
  slotscope repairs force-failover
  slotscope repairs close-slot --lang zh

It only prints: you type the commands yourself. Tests follow each procedure on Redis 7.0, Redis 8.8
and Valkey 9.1.";

#[derive(Args, Clone, Debug)]
pub(crate) struct RepairsArgs {
    /// The procedure to print; without it, all are listed.
    id: Option<String>,
    /// Its language [default: that of this terminal].
    #[arg(long)]
    lang: Option<Lang>,
}

pub(crate) fn run(args: &RepairsArgs) -> anyhow::Result<()> {
    terminal::print(&text(args.id.as_deref(), args.lang.unwrap_or_else(Lang::detect))?);
    Ok(())
}

fn text(id: Option<&str>, lang: Lang) -> anyhow::Result<String> {
    let Some(id) = id else {
        let entry = |procedure: repairs::Procedure| {
            let repairs::Procedure { id, title, when, .. } = procedure;
            format!("slotscope repairs {id:<19} {title}\n  {when}\n")
        };
        return Ok(Vec::from_iter(repairs::all(lang.into()).into_iter().map(entry)).join("\n"));
    };
    let procedure = repairs::find(id, lang.into()).ok_or_else(|| {
        let known = Vec::from_iter(repairs::ids()).join(", ");
        anyhow!(t!(lang, "repairs-unknown-id", id = format!("{id:?}"), known))
    })?;
    Ok(procedure.to_text())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_names_the_command_for_every_procedure() {
        let list = text(None, Lang::En).unwrap();
        assert!(repairs::ids().all(|id| list.contains(&format!("slotscope repairs {id} "))));
    }

    #[test]
    fn a_procedure_is_printed_in_the_language_asked_for() {
        let printed = text(Some("force-failover"), Lang::Zh).unwrap();
        assert!(printed.starts_with("强制故障转移"), "{printed}");
        assert!(printed.contains("redis-cli <replica> CLUSTER FAILOVER FORCE\n"), "{printed}");
    }

    #[test]
    fn an_unknown_id_is_answered_with_the_known_ones() {
        let error = text(Some("fix\x1b[2J"), Lang::En).unwrap_err().to_string();
        assert!(error.starts_with(r#"there is no repair procedure "fix\u{1b}[2J""#), "{error}");
        assert!(error.contains("start-server, restart-server"), "{error}");
    }
}
