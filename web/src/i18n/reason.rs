//! Sentences for what happened: a decision, an action, what an application saw.

use slotscope_core::{
    explain::{Card, Number},
    sim::{Action, ClientEvent, HostIdx, Invariant, Record, What},
};

use super::{Arg, Messages};
use crate::{
    source::{history::manager_subcommand, picture::Picture},
    t,
};

/// The key of an id of the core: dots become dashes.
#[must_use]
pub fn key(kind: &str, id: &str) -> String {
    format!("{kind}-{}", id.replace('.', "-"))
}

/// What was decided, in one sentence.
#[must_use]
pub fn decision(w: &Messages, picture: &Picture, who: Option<HostIdx>, card: &Card) -> String {
    let name = |id: Option<_>| id.map_or_else(|| "?".to_string(), |id| picture.name(id));
    let at = card.at.filter(|_| card.subject.is_none());
    let subject = at.map_or_else(|| name(card.subject), |at| at.port.to_string());
    let args = [
        ("who", Arg::S(who.map_or_else(|| "?".into(), |h| picture.port(h).to_string()))),
        ("subject", Arg::S(subject)),
        ("other", Arg::S(name(card.other))),
        ("slot", Arg::S(card.slot.map(|s| s.to_string()).unwrap_or_default())),
    ];
    w.say(&key("reason", card.id), &args)
}

/// What a record tells, in one sentence.
#[must_use]
pub fn record(w: &Messages, picture: &Picture, record: &Record) -> String {
    let port = |h: &HostIdx| picture.port(*h).to_string();
    let here = || record.host.as_ref().map(port).unwrap_or_default();
    match &record.what {
        What::Decided(reason) => decision(w, picture, record.host, &reason.card()),
        What::Did(action) => act(w, picture, action),
        What::Client { event, .. } => client(w, picture, event),
        What::Process { up: true } => t!(w, "happened-started", port = here()),
        What::Process { up: false } => t!(w, "happened-ended", port = here()),
        What::Log { line, .. } => format!("{} {line}", here()),
        What::Answer(text) => format!("{} {text}", here()),
        What::Violation(broken, _) if picture.without.is_some() => {
            t!(w, "promise-broken", what = promise(w, *broken))
        }
        What::Violation(_, text) => t!(w, "violation", what = text.as_str()),
        What::Printed(text) => text.clone(),
        What::Sent(_) | What::Arrived { .. } | What::Lost { .. } | What::Ended { .. } => {
            String::new()
        }
    }
}

/// A rule of the core, by what `slotscope-break` calls it.
#[must_use]
pub fn rule(w: &Messages, guard: &str) -> String {
    w.say(&format!("rule-{guard}"), &[])
}

/// A promise, in one sentence.
#[must_use]
pub fn promise(w: &Messages, promise: Invariant) -> String {
    w.say(&format!("promise-{}", promise.id()), &[])
}

/// What was done, in a few words.
#[must_use]
pub fn act(w: &Messages, picture: &Picture, action: &Action) -> String {
    let port = |h: &HostIdx| picture.port(*h).to_string();
    match action {
        Action::Kill(h) => t!(w, "did-kill", port = port(h)),
        Action::Restart(h) => t!(w, "did-restart", port = port(h)),
        Action::Freeze(h) => t!(w, "did-freeze", port = port(h)),
        Action::Thaw(h) => t!(w, "did-thaw", port = port(h)),
        Action::Cut(a, b) => t!(w, "did-cut", from = port(a), to = port(b)),
        Action::Join(a, b) => t!(w, "did-join", from = port(a), to = port(b)),
        Action::Partition(groups) => {
            // Of two sides the smaller one is the one that was cut off.
            let apart: Vec<&Vec<HostIdx>> = match groups.as_slice() {
                [a, b] => vec![if a.len() < b.len() { a } else { b }],
                all => all.iter().collect(),
            };
            let side = |g: &&Vec<HostIdx>| g.iter().map(port).collect::<Vec<_>>().join(", ");
            let sides: Vec<String> = apart.iter().map(side).collect();
            t!(w, "did-wall", sides = sides.join(" ‖ "))
        }
        Action::Heal => t!(w, "did-heal"),
        Action::Latency(a, b, us) => {
            t!(w, "did-latency", from = port(a), to = port(b), ms = u64::from(*us) / 1000)
        }
        Action::DiskFull(h, true) => t!(w, "did-disk-full", port = port(h)),
        Action::DiskFull(h, false) => t!(w, "did-disk-room", port = port(h)),
        Action::ClockStep(h, ms) => {
            t!(w, "did-clock", port = port(h), ms = ms.to_string())
        }
        Action::Move(slot, h) => t!(w, "did-move", slot = slot.to_string(), port = port(h)),
        Action::Fix => t!(w, "did-fix"),
        Action::Leave(h, ..) => t!(w, "did-leave", port = port(h)),
        Action::Command(h, words) => {
            // `@n2` stands for the name of that node: people know it by its port.
            let word = |word: &String| {
                let of = word.strip_prefix("@n").and_then(|n| n.parse().ok()).map(HostIdx);
                of.map_or_else(|| word.clone(), |host| port(&host))
            };
            let command: Vec<String> = words.iter().map(word).collect();
            t!(w, "did-command", port = port(h), command = command.join(" "))
        }
        Action::Add(port) => t!(w, "did-add", port = port.to_string()),
        Action::Remove(h) => t!(w, "did-remove", port = port(h)),
        Action::Loss(a, b, permille) => {
            t!(w, "did-loss", from = port(a), to = port(b), percent = u64::from(*permille) / 10)
        }
        Action::App(_) | Action::PlainApp(..) | Action::AppWith(..) => t!(w, "did-app"),
        Action::AppEnds(n) => t!(w, "did-app-ends", n = u64::from(*n) + 1),
        Action::Manage(words) => job(w, manager_subcommand(words)),
        Action::Type(line) => t!(w, "did-type", line = line.as_str()),
        Action::Interrupt => t!(w, "did-interrupt"),
    }
}

/// What the cluster manager was told to do.
#[must_use]
pub fn job(w: &Messages, command: &str) -> String {
    let key = key("did-manage", command);
    if w.has(&key) { w.say(&key, &[]) } else { t!(w, "did-manage", command = command) }
}

fn client(w: &Messages, picture: &Picture, event: &ClientEvent) -> String {
    let port = |h: &HostIdx| picture.port(*h).to_string();
    match event {
        ClientEvent::Error { write, text } => {
            t!(w, "client-error", write = *write, text = text.as_str())
        }
        ClientEvent::LostWrite { write, acked_at } => {
            t!(w, "client-lost", write = *write, seconds = acked_at.to_string())
        }
        ClientEvent::Sent { write, to, .. } => {
            t!(w, "client-sent", write = *write, port = port(to))
        }
        ClientEvent::Acked { write } => t!(w, "client-acked", write = *write),
        ClientEvent::Moved { write, to } => {
            t!(w, "client-moved", write = *write, port = port(to))
        }
        ClientEvent::Copied { write, to } => {
            t!(w, "client-copied", write = *write, port = port(to))
        }
        ClientEvent::MapLoaded(_) => t!(w, "client-map"),
        ClientEvent::Stale { .. } => t!(w, "client-stale"),
    }
}

/// A number of a card as text.
#[must_use]
pub fn number(w: &Messages, picture: &Picture, number: Number) -> String {
    match number {
        Number::Count(n) | Number::Offset(n) => w.number(n),
        Number::Ms(ms) => format!("{} {}", w.number(ms), t!(w, "ms")),
        Number::Epoch(epoch) => epoch.to_string(),
        Number::Node(id) => picture.name(id),
        Number::Slot(slot) => slot.to_string(),
        Number::Flag(true) => t!(w, "yes"),
        Number::Flag(false) => t!(w, "no"),
        Number::None => t!(w, "number-unknown"),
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

    /// Every id that the core can put on a card has words in each language.
    #[test]
    fn every_id_of_the_core_has_words() {
        let kinds = [
            ("reason", REASON_IDS),
            ("decision", DECISION_IDS),
            ("guard", GUARD_IDS),
            ("fact", FACT_IDS),
        ];
        for lang in Lang::ALL {
            let words = Messages::new(lang);
            let missing: Vec<String> = kinds
                .iter()
                .flat_map(|(kind, ids)| ids.iter().map(|id| key(kind, id)))
                .chain(GUARDS[1..].iter().map(|guard| key("rule", guard)))
                .chain(Invariant::ALL.map(|promise| key("promise", promise.id())))
                .filter(|key| !words.has(key))
                .collect();
            assert!(missing.is_empty(), "no words in {}: {missing:?}", lang.id());
        }
    }
}
