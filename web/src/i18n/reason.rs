//! Describes simulator records: decisions, actions and client events.

use slotscope_core::{
    explain::{Card, Number},
    sim::{Action, ClientEvent, HostIdx, Invariant, Record, What},
};

use super::{Arg, Messages};
use crate::{
    source::{history::manager_subcommand, picture::Picture},
    t,
};

/// The message id for an id of the core. Dots become dashes.
#[must_use]
pub fn message_id(kind: &str, id: &str) -> String {
    format!("{kind}-{}", id.replace('.', "-"))
}

/// Describes a decision in one sentence.
#[must_use]
pub fn describe_decision(
    messages: &Messages,
    picture: &Picture,
    actor: Option<HostIdx>,
    card: &Card,
) -> String {
    let name = |id: Option<_>| id.map_or_else(|| "?".to_string(), |id| picture.name(id));
    let address = card.at.filter(|_| card.subject.is_none());
    let subject = address.map_or_else(|| name(card.subject), |address| address.port.to_string());
    let args = [
        ("who", Arg::Text(actor.map_or_else(|| "?".into(), |host| picture.port(host).to_string()))),
        ("subject", Arg::Text(subject)),
        ("other", Arg::Text(name(card.other))),
        ("slot", Arg::Text(card.slot.map(|s| s.to_string()).unwrap_or_default())),
    ];
    messages.format(&message_id("reason", card.id), &args)
}

/// Describes a record in one sentence.
#[must_use]
pub fn describe_record(messages: &Messages, picture: &Picture, record: &Record) -> String {
    let port = |host: &HostIdx| picture.port(*host).to_string();
    let own_port = || record.host.as_ref().map(port).unwrap_or_default();
    match &record.what {
        What::Decided(reason) => describe_decision(messages, picture, record.host, &reason.card()),
        What::Did(action) => describe_action(messages, picture, action),
        What::Client { event, .. } => describe_client_event(messages, picture, event),
        What::Process { up: true } => t!(messages, "happened-started", port = own_port()),
        What::Process { up: false } => t!(messages, "happened-ended", port = own_port()),
        What::Log { line, .. } => format!("{} {line}", own_port()),
        What::Answer(text) => format!("{} {text}", own_port()),
        What::Violation(invariant, _) if picture.disabled_guard.is_some() => {
            t!(messages, "promise-broken", what = describe_invariant(messages, *invariant))
        }
        What::Violation(_, text) => t!(messages, "violation", what = text.as_str()),
        What::Printed(text) => text.clone(),
        What::Sent(_) | What::Arrived { .. } | What::Lost { .. } | What::Ended { .. } => {
            String::new()
        }
    }
}

/// Describes a guard, given its name in `slotscope-break`.
#[must_use]
pub fn describe_guard(messages: &Messages, guard: &str) -> String {
    messages.format(&format!("rule-{guard}"), &[])
}

/// Describes an invariant in one sentence.
#[must_use]
pub fn describe_invariant(messages: &Messages, promise: Invariant) -> String {
    messages.format(&format!("promise-{}", promise.id()), &[])
}

/// Describes an action in a few words.
#[must_use]
pub fn describe_action(messages: &Messages, picture: &Picture, action: &Action) -> String {
    let port = |host: &HostIdx| picture.port(*host).to_string();
    match action {
        Action::Kill(host) => t!(messages, "did-kill", port = port(host)),
        Action::Restart(host) => t!(messages, "did-restart", port = port(host)),
        Action::Freeze(host) => t!(messages, "did-freeze", port = port(host)),
        Action::Thaw(host) => t!(messages, "did-thaw", port = port(host)),
        Action::Cut(a, b) => t!(messages, "did-cut", from = port(a), to = port(b)),
        Action::Join(a, b) => t!(messages, "did-join", from = port(a), to = port(b)),
        Action::Partition(groups) => {
            // Of two sides the smaller one is the one that was cut off.
            let isolated: Vec<&Vec<HostIdx>> = match groups.as_slice() {
                [a, b] => vec![if a.len() < b.len() { a } else { b }],
                all => all.iter().collect(),
            };
            let side =
                |group: &&Vec<HostIdx>| group.iter().map(port).collect::<Vec<_>>().join(", ");
            let sides: Vec<String> = isolated.iter().map(side).collect();
            t!(messages, "did-wall", sides = sides.join(" ‖ "))
        }
        Action::Heal => t!(messages, "did-heal"),
        Action::Latency(a, b, us) => {
            t!(messages, "did-latency", from = port(a), to = port(b), ms = u64::from(*us) / 1000)
        }
        Action::DiskFull(host, true) => t!(messages, "did-disk-full", port = port(host)),
        Action::DiskFull(host, false) => t!(messages, "did-disk-room", port = port(host)),
        Action::ClockStep(host, ms) => {
            t!(messages, "did-clock", port = port(host), ms = ms.to_string())
        }
        Action::Move(slot, host) => {
            t!(messages, "did-move", slot = slot.to_string(), port = port(host))
        }
        Action::Fix => t!(messages, "did-fix"),
        Action::Leave(host, ..) => t!(messages, "did-leave", port = port(host)),
        Action::Command(host, args) => {
            // `@n2` is a placeholder for a node ID. Users know the node by its port.
            let display_arg = |arg: &String| {
                let node = arg.strip_prefix("@n").and_then(|n| n.parse().ok()).map(HostIdx);
                node.map_or_else(|| arg.clone(), |host| port(&host))
            };
            let command: Vec<String> = args.iter().map(display_arg).collect();
            t!(messages, "did-command", port = port(host), command = command.join(" "))
        }
        Action::Add(port) => t!(messages, "did-add", port = port.to_string()),
        Action::Remove(host) => t!(messages, "did-remove", port = port(host)),
        Action::Loss(a, b, permille) => {
            t!(
                messages,
                "did-loss",
                from = port(a),
                to = port(b),
                percent = u64::from(*permille) / 10
            )
        }
        Action::App(_) | Action::PlainApp(..) | Action::AppWith(..) => t!(messages, "did-app"),
        Action::AppEnds(n) => t!(messages, "did-app-ends", n = u64::from(*n) + 1),
        Action::Manage(args) => describe_manager_command(messages, manager_subcommand(args)),
        Action::Type(line) => t!(messages, "did-type", line = line.as_str()),
        Action::Interrupt => t!(messages, "did-interrupt"),
    }
}

/// Describes a subcommand of the cluster manager.
#[must_use]
pub fn describe_manager_command(messages: &Messages, command: &str) -> String {
    let key = message_id("did-manage", command);
    if messages.contains(&key) {
        messages.format(&key, &[])
    } else {
        t!(messages, "did-manage", command = command)
    }
}

fn describe_client_event(messages: &Messages, picture: &Picture, event: &ClientEvent) -> String {
    let port = |host: &HostIdx| picture.port(*host).to_string();
    match event {
        ClientEvent::Error { write, text } => {
            t!(messages, "client-error", write = *write, text = text.as_str())
        }
        ClientEvent::LostWrite { write, acked_at } => {
            t!(messages, "client-lost", write = *write, seconds = acked_at.to_string())
        }
        ClientEvent::Sent { write, to, .. } => {
            t!(messages, "client-sent", write = *write, port = port(to))
        }
        ClientEvent::Acked { write } => t!(messages, "client-acked", write = *write),
        ClientEvent::Moved { write, to } => {
            t!(messages, "client-moved", write = *write, port = port(to))
        }
        ClientEvent::Copied { write, to } => {
            t!(messages, "client-copied", write = *write, port = port(to))
        }
        ClientEvent::MapLoaded(_) => t!(messages, "client-map"),
        ClientEvent::Stale { .. } => t!(messages, "client-stale"),
    }
}

/// Formats a value on a decision card.
#[must_use]
pub fn format_card_value(messages: &Messages, picture: &Picture, number: Number) -> String {
    match number {
        Number::Count(n) | Number::Offset(n) => messages.format_number(n),
        Number::Ms(ms) => format!("{} {}", messages.format_number(ms), t!(messages, "ms")),
        Number::Epoch(epoch) => epoch.to_string(),
        Number::Node(id) => picture.name(id),
        Number::Slot(slot) => slot.to_string(),
        Number::Flag(true) => t!(messages, "yes"),
        Number::Flag(false) => t!(messages, "no"),
        Number::None => t!(messages, "number-unknown"),
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::{
        config::GUARDS,
        explain::{DECISION_IDS, FACT_IDS, GUARD_IDS, REASON_IDS},
    };

    use super::*;
    use crate::i18n::Lang;

    /// Every id that the core can put on a card has a message in each language.
    #[test]
    fn every_id_of_the_core_has_a_message() {
        let kinds = [
            ("reason", REASON_IDS),
            ("decision", DECISION_IDS),
            ("guard", GUARD_IDS),
            ("fact", FACT_IDS),
        ];
        for lang in Lang::ALL {
            let messages = Messages::new(lang);
            let missing: Vec<String> = kinds
                .iter()
                .flat_map(|(kind, ids)| ids.iter().map(|id| message_id(kind, id)))
                .chain(GUARDS[1..].iter().map(|guard| message_id("rule", guard)))
                .chain(Invariant::ALL.map(|promise| message_id("promise", promise.id())))
                .filter(|key| !messages.contains(key))
                .collect();
            assert!(missing.is_empty(), "missing in {}: {missing:?}", lang.id());
        }
    }
}
