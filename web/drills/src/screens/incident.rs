//! The incident: the alert and what can be done on the left; machines, terminal and monitoring where the cluster
//! will stand.

use slotscope_tutorial::drill::{DrillSession, HINT_MS, LINE_MS, Machine, STAGE_MS, Step, clock};

use super::{
    heading, notice, root_of, stage,
    strips::{Axis, legend},
    terminal,
};
use crate::tree::{El, button, el};

/// The axis grows by so much at a time, so that it does not creep.
const AXIS_STEP_MS: u64 = 60_000;

/// A run under way, as its reader looks at it.
pub(crate) struct Incident<'a> {
    pub session: &'a DrillSession,
    /// So many entries are not shown.
    pub cleared: usize,
    /// The stage is open.
    pub is_staged: bool,
    /// It can be opened for nothing.
    pub has_paid: bool,
    pub notice: Option<String>,
}

impl Incident<'_> {
    pub(crate) fn screen(&self) -> El {
        let (session, drill) = (self.session, self.session.drill());
        // It stays in the page behind the stage, with what was typed so far.
        let terminal = el(if self.is_staged { "div.tty.away" } else { "div.tty" })
            .child(self.machines())
            .child(el("div.blank-space").children(
                (session.entries().len() <= self.cleared).then(|| terminal::welcome(session)),
            ))
            .child(terminal::log(session, self.cleared))
            .child(el("div").children(self.notice.as_deref().map(notice)))
            .child(terminal::taps(session))
            .child(terminal::line(session));
        let time = el("p.wall-clock")
            .child(el("b").known_as("drill-clock").text(clock(session.now())))
            .child(el("span").text(drill.words.count("page-clock-stands", LINE_MS / 1000)));
        root_of(drill, "incident")
            .child(self.alert())
            .child(el("div.desk").child(terminal).children(self.is_staged.then(|| stage(drill))))
            .child(self.deeds())
            .child(self.monitor())
            .child(time)
    }

    fn alert(&self) -> El {
        let (drill, entries) = (self.session.drill(), self.session.entries());
        let (story, words) = (&drill.story, drill.words);
        let hint = |said: &str| {
            el("p.advice")
                .known_as("drill-hint-said")
                .child(el("b").text(words.say("page-colleague")))
                .prose(said)
        };
        let hints = entries.iter().filter(|entry| entry.step == Step::Hint);
        let hints =
            el("div.advices").with("role", "log").children(hints.map(|entry| hint(&entry.said)));
        let hints = if hints.0.children.is_empty() { hints } else { hints.with("tabindex", "0") };
        let page = el("section.paged")
            .with("tabindex", "0")
            .with("aria-label", words.say("page-alert"))
            .child(el("p.from").text(format!("{}\u{2002}{}", clock(drill.script.open), story.from)))
            .child(heading(&story.alert).known_as("drill-alert"))
            .children(story.context.iter().map(|text| el("p.aside").prose(text)));
        el("div.alert").child(page).child(hints.with("aria-label", words.say("page-colleague")))
    }

    fn machines(&self) -> El {
        let drill = self.session.drill();
        let machines = &drill.script.machines;
        let mut others = drill.script.ports();
        others.retain(|port| !machines.iter().any(|machine| machine.ports.contains(port)));
        let others = Machine { name: drill.words.say("page-servers"), ports: others };
        let machine = |Machine { name, ports }: &Machine| {
            let ports: Vec<String> = ports.iter().map(u16::to_string).collect();
            el("li").child(el("span").text(format!("{name} "))).child(el("b").text(ports.join(" ")))
        };
        let all = machines.iter().chain([&others]).filter(|machine| !machine.ports.is_empty());
        el("ul.racks").known_as("drill-machines").children(all.map(machine))
    }

    fn deeds(&self) -> El {
        let (drill, hints) = (self.session.drill(), self.session.hints_left());
        let words = drill.words;
        // A phone has room for a word each.
        let priced = |test_id: &str, wish: &str, id: &str, ms: Option<u64>| {
            button("minor", test_id, wish)
                .child(el("span.long").text(words.say(id)))
                .child(el("span.short").text(words.say(&format!("{id}-short"))))
                .children(ms.map(|ms| el("small").text(words.count("page-seconds", ms / 1000))))
        };
        let stage = if self.is_staged {
            priced("drill-back", "back", "page-back", None)
        } else {
            priced("drill-stage", "stage", "page-stage", (!self.has_paid).then_some(STAGE_MS))
        };
        let then = if drill.script.rules.again.is_empty() {
            "page-then-watched"
        } else {
            "page-then-again"
        };
        el("div.choices")
            .child(priced("drill-wait", "wait 10000", "page-wait-10", None))
            .child(priced("drill-wait-long", "wait 60000", "page-wait-60", None))
            .child(
                priced("drill-hint", "hint", "page-ask", (hints > 0).then_some(HINT_MS))
                    .with("aria-disabled", hints == 0),
            )
            .child(stage)
            .child(
                button("main", "drill-done", "done")
                    .with("aria-describedby", "drill-then")
                    .text(words.say("page-done")),
            )
            .child(el("p.small-print").with("id", "drill-then").text(words.say(then)))
    }

    fn monitor(&self) -> El {
        let (session, drill) = (self.session, self.session.drill());
        let (strip, words) = (session.strip(), drill.words);
        let errors = session.impact().errors;
        let is_failing = strip.seconds.iter().rev().take(3).any(|second| second.failed > 0);
        let says = match errors {
            0 if is_failing => words.say("page-failing"),
            0 => words.say("page-no-errors"),
            errors => words.count("page-errors", errors),
        };
        let axis = Axis {
            end_ms: (session.now().as_millis() + AXIS_STEP_MS / 4).next_multiple_of(AXIS_STEP_MS),
        };
        let application = el(if is_failing { "p.patient.failing" } else { "p.patient" })
            .child(el("b").text(words.say("page-application")))
            .child(el("span").known_as("drill-errors").text(&says));
        let strip =
            axis.strip(&strip, session, &says).child(axis.put("span.this-moment", session.now()));
        let head = el("div.monitor-head").child(application).child(legend([], words));
        el("div.monitor").child(head).child(strip).child(axis.labels())
    }
}
