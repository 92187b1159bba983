//! The text of a transcript: commands, shortened replies, and sentences for faults.

use slotscope_core::sim::{Action, HostIdx, Operation, World, apps::AppOperation};

use crate::{
    Lang,
    i18n::{Args, Catalog, LOCALES},
};

static MESSAGES: Catalog = Catalog::new(&LOCALES, "answers");

/// A reply of up to this many lines is always shown whole.
const SHORT_REPLY_LINES: usize = 4;

/// A sentence for `pause` or `resume`. Other operations only set up a scene.
pub(super) fn describe_pause(operation: &Operation, lang: Lang) -> Option<String> {
    let (id, app) = match operation {
        Operation::App(AppOperation::Pause { app, .. }) => ("action-pause", app),
        Operation::App(AppOperation::Resume { app }) => ("action-resume", app),
        _ => return None,
    };
    Some(MESSAGES.format(lang, id, &[("app", app)]))
}

/// Whether `text` contains one of the alternatives in `expected`, which ` | ` separates.
pub(super) fn matches(text: &str, expected: &str) -> bool {
    expected.split(" | ").any(|part| text.contains(part))
}

/// Keeps the expected lines of a long reply. Also returns whether any were left out.
pub(super) fn shorten(reply: &str, expected: &[(usize, String)]) -> (String, bool) {
    let kept: Vec<&str> =
        reply.lines().filter(|line| expected.iter().any(|(_, text)| matches(line, text))).collect();
    let length = reply.lines().count();
    if kept.is_empty() || length <= SHORT_REPLY_LINES {
        return (reply.into(), false);
    }
    (kept.join("\n"), kept.len() < length)
}

pub(super) fn port(world: &World, host: HostIdx) -> u16 {
    world.plan().nodes[usize::from(host.0)].port
}

fn id_placeholder(world: &World, host: HostIdx) -> String {
    format!("<id of {}>", port(world, host))
}

/// Replaces node IDs, which a reader could not match to the servers of a figure.
pub(super) fn replace_ids(text: &str, world: &World) -> String {
    world.names().iter().fold(text.into(), |text: String, (id, host)| {
        text.replace(&id.to_string(), &id_placeholder(world, *host))
    })
}

/// A command as one would type it in `redis-cli`.
pub(super) fn command_line(args: &[String], world: &World) -> String {
    let format = |arg: &String| match arg.strip_prefix("@n").and_then(|index| index.parse().ok()) {
        Some(index) if usize::from(index) < world.plan().nodes.len() => {
            id_placeholder(world, HostIdx(index))
        }
        _ if arg.is_empty() || arg.contains([' ', '"', '\'']) => format!("{arg:?}"),
        _ => arg.clone(),
    };
    args.iter().map(format).collect::<Vec<_>>().join(" ")
}

/// A sentence for the actions of one row. `None` for actions that scripts cannot use.
pub(super) fn describe(actions: &[Action], world: &World, lang: Lang) -> Option<String> {
    let port = |host: &HostIdx| port(world, *host);
    let message = |id: &str, args: &Args<'_>| MESSAGES.format(lang, &format!("action-{id}"), args);
    let server = |id, host| message(id, &[("port", &port(host))]);
    let link = |id, from, to| message(id, &[("from", &port(from)), ("to", &port(to))]);
    Some(match actions.first()? {
        Action::Kill(host) => server("kill", host),
        Action::Restart(host) => server("restart", host),
        Action::Freeze(host) => server("freeze", host),
        Action::Thaw(host) => server("thaw", host),
        Action::DiskFull(host, true) => server("disk-full", host),
        Action::DiskFull(host, false) => server("disk-free", host),
        Action::Cut(from, to) if actions.len() == 1 => link("cut", from, to),
        Action::Cut(from, to) if actions.contains(&Action::Cut(*to, *from)) => {
            link("cut-line", from, to)
        }
        Action::Cut(_, to) => server("deafen", to),
        Action::Join(from, to) if actions.len() == 1 => link("join", from, to),
        Action::Join(from, to) => link("join-line", from, to),
        Action::Partition(sides) => {
            let all = (0..).map(HostIdx).take(world.plan().nodes.len());
            let rest: Vec<HostIdx> =
                all.filter(|host| sides.iter().all(|side| !side.contains(host))).collect();
            let list = |side: &Vec<HostIdx>| {
                Vec::from_iter(side.iter().map(|host| port(host).to_string())).join(" ")
            };
            let sides: Vec<String> =
                sides.iter().chain([&rest]).filter(|side| !side.is_empty()).map(list).collect();
            message("partition", &[("sides", &sides.join(" | "))])
        }
        Action::Heal => message("heal", &[]),
        Action::Latency(from, to, us) => message(
            "latency",
            &[("from", &port(from)), ("to", &port(to)), ("ms", &(f64::from(*us) / 1000.0))],
        ),
        Action::ClockStep(host, ms) => message("clock", &[("port", &port(host)), ("ms", ms)]),
        Action::Command(host, args) => {
            message("tell", &[("port", &port(host)), ("command", &command_line(args, world))])
        }
        Action::Move(slot, to) => message(
            "move",
            &[("slot", &slot.get()), ("count", &actions.len()), ("port", &port(to))],
        ),
        Action::Fix => message("fix", &[]),
        Action::App(_) | Action::PlainApp(..) | Action::AppWith(..) => message("app", &[]),
        Action::Leave(..)
        | Action::Add(_)
        | Action::Remove(_)
        | Action::Loss(..)
        | Action::AppEnds(_)
        | Action::Manage(_)
        | Action::Type(_)
        | Action::Interrupt => return None,
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_message_is_translated() {
        assert_eq!(super::MESSAGES.problems(), [""; 0]);
    }
}
