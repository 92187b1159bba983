//! Runs on an axis of time: a stroke for the writes of a moment, crimson where they failed, and the lines as marks.

use std::fmt::Write as _;

use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{DrillSession, Messages, Step, WriteTimeline, clock};

use crate::tree::{El, el};

/// Strokes on an axis, however long it is.
const STROKES: u64 = 150;
/// What may lie between two labels, in seconds; an axis has at most [`LABELS_MAX`] such parts.
const ROUND_S: [u64; 9] = [10, 20, 30, 60, 120, 180, 300, 600, 1200];
const LABELS_MAX: u64 = 6;

/// The time from 00:00:00 on.
#[derive(Clone, Copy, Debug)]
pub(super) struct Axis {
    pub end_ms: u64,
}

/// What the signs on a strip mean, and some `more`.
pub(super) fn legend<'a>(more: impl IntoIterator<Item = &'a str>, words: Messages) -> El {
    let key = |id| el(&format!("span.of-{id}")).text(words.say(&format!("page-key-{id}")));
    let ids = ["look", "deed", "failed", "before"].into_iter().chain(more);
    el("p.key-row").with("aria-hidden", "true").children(ids.map(key))
}

impl Axis {
    /// An element at a moment. It knows its side, so that its words can lean towards the middle.
    pub(super) fn put(self, name: &str, at: Instant) -> El {
        let share = at.as_millis().min(self.end_ms) * 10_000 / self.end_ms.max(1);
        let side = if share > 5000 { "late" } else { "early" };
        el(&format!("{name}.{side}"))
            .with("style", format!("--at:{}.{:02}%", share / 100, share % 100))
    }

    pub(super) fn labels(self) -> El {
        let fits = |seconds: &u64| seconds * 1000 * LABELS_MAX >= self.end_ms;
        let apart_ms = ROUND_S.into_iter().find(fits).unwrap_or(3600) * 1000;
        let moments = (0..).map(|n| n * apart_ms).take_while(|ms| *ms <= self.end_ms / 20 * 19);
        let label = |at: Instant| self.put("span", at).text(clock(at));
        el("div.axis")
            .with("aria-hidden", "true")
            .children(moments.map(Instant::from_millis).map(label))
    }

    /// One run; `says` is the same in words.
    pub(super) fn strip(self, strip: &WriteTimeline, session: &DrillSession, says: &str) -> El {
        let [mut good, mut earlier, mut bad, mut lost] = [const { String::new() }; 4];
        let open_ms = session.drill().script.open.as_millis();
        let second =
            |stroke: u64| usize::try_from(stroke * self.end_ms / STROKES / 1000).unwrap_or(0);
        for stroke in 0..STROKES {
            let from = second(stroke);
            let seconds = strip.seconds.iter().take(second(stroke + 1).max(from + 1)).skip(from);
            let (ok, failed) = seconds.fold((0, 0), |(ok, failed), it| {
                (ok + u32::from(it.ok), failed + u32::from(it.failed))
            });
            let is_earlier = (stroke + 1) * self.end_ms / STROKES <= open_ms;
            let bad = if is_earlier { &mut earlier } else { &mut bad };
            // Writing to a string cannot fail.
            let _infallible = match (ok, failed) {
                (0, 0) => Ok(()),
                (_, 0) => write!(good, "M{stroke}.5 26v-7"),
                _ => write!(bad, "M{stroke}.5 26v-{}", 8 + 7 * failed / (ok + failed)),
            };
        }
        let mut strokes: Vec<u64> =
            strip.lost.iter().map(|at| at.as_millis() * STROKES / self.end_ms.max(1)).collect();
        strokes.dedup();
        for stroke in strokes {
            let _infallible = write!(lost, "M{stroke}.5 1v7");
        }
        let paths = [
            ("path.ok", good),
            ("path.failed.earlier", earlier),
            ("path.failed", bad),
            ("path.gone", lost),
        ];
        let picture = el("svg")
            .with("viewBox", format!("0 0 {STROKES} 26"))
            .with("preserveAspectRatio", "none")
            .children(paths.map(|(name, path)| el(name).with("d", path)));
        let marks = session.entries().iter().filter_map(|entry| {
            let Step::Line(line) = &entry.step else { return None };
            Some(self.put(if entry.is_deed { "i.act" } else { "i" }, entry.at).with("title", line))
        });
        el("div.writes-strip")
            .known_as("drill-strip")
            .with("role", "img")
            .with("aria-label", says)
            .child(picture)
            .children(marks)
    }
}
