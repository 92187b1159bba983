//! The chart of a run: bars for the application's writes, and a mark for each typed line.

use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{Messages, format_clock};
use yew::prelude::*;

use crate::worker::drill::report::{Timeline, typed_line};

/// The number of bars, however long the run is.
const BARS: u64 = 150;
/// The possible intervals between labels. The shortest one that needs at most [`LABELS_MAX`] intervals is used.
const LABEL_INTERVALS_S: [u64; 9] = [10, 20, 30, 60, 120, 180, 300, 600, 1200];
const LABELS_MAX: u64 = 6;

/// A time axis that starts at 00:00:00.
#[derive(Clone, Copy, Debug)]
pub(super) struct Axis {
    pub end_ms: u64,
    /// Failures before the alert are drawn paler.
    pub alert_at_ms: u64,
}

impl Axis {
    /// The style that places an element at a time.
    pub(super) fn position(self, at_ms: u64) -> String {
        let share = self.basis_points(at_ms);
        format!("--at:{}.{:02}%", share / 100, share % 100)
    }

    /// The class that makes an element's text extend towards the middle.
    pub(super) fn side(self, at_ms: u64) -> &'static str {
        if self.basis_points(at_ms) > 5000 { "late" } else { "early" }
    }

    pub(super) fn labels(self) -> Html {
        let fits = |seconds: &u64| seconds * 1000 * LABELS_MAX >= self.end_ms;
        let interval_ms = LABEL_INTERVALS_S.into_iter().find(fits).unwrap_or(3600) * 1000;
        let times =
            (0..).map(|index| index * interval_ms).take_while(|ms| *ms <= self.end_ms / 20 * 19);
        html! {
            <div class="axis" aria-hidden="true">
                for ms in times {
                    <span class={self.side(ms)} style={self.position(ms)}>{ format_clock(Instant::from_millis(ms)) }</span>
                }
            </div>
        }
    }

    /// Draws one run, with a cursor at `now_ms`. The description is for screen readers.
    pub(super) fn chart(
        self,
        timeline: &Timeline,
        description: String,
        now_ms: Option<u64>,
    ) -> Html {
        let lines = timeline.marks.iter().filter_map(|mark| Some((mark, typed_line(&mark.step)?)));
        html! {
            <div class="writes-strip" data-testid="drill-strip" role="img" aria-label={description}>
                { self.bars(timeline) }
                for (mark, line) in lines {
                    <i
                        class={classes!(mark.is_change.then_some("act"), self.side(mark.at_ms))}
                        style={self.position(mark.at_ms)}
                        title={line.to_owned()}
                    />
                }
                if let Some(ms) = now_ms {
                    <span class={classes!("this-moment", self.side(ms))} style={self.position(ms)} />
                }
            </div>
        }
    }

    fn bars(self, timeline: &Timeline) -> Html {
        let [mut ok_path, mut earlier_path, mut failed_path] = [const { String::new() }; 3];
        let second = |bar: u64| usize::try_from(bar * self.end_ms / BARS / 1000).unwrap_or(0);
        for bar in 0..BARS {
            let (start, end) = (second(bar), second(bar + 1).max(second(bar) + 1));
            let sum = |counts: &[u16]| {
                counts.iter().take(end).skip(start).copied().map(u32::from).sum::<u32>()
            };
            let is_before_alert = (bar + 1) * self.end_ms / BARS <= self.alert_at_ms;
            let failure_path = if is_before_alert { &mut earlier_path } else { &mut failed_path };
            let (path, height) = match (sum(&timeline.ok), sum(&timeline.failed)) {
                (0, 0) => continue,
                (_, 0) => (&mut ok_path, 7),
                (ok, failed) => (failure_path, 8 + 7 * failed / (ok + failed)),
            };
            path.push_str(&format!("M{bar}.5 26v-{height}"));
        }
        let lost_bars = timeline.lost_at_ms.iter().map(|ms| ms * BARS / self.end_ms.max(1));
        let mut lost: Vec<String> = lost_bars.map(|bar| format!("M{bar}.5 1v7")).collect();
        lost.dedup();
        html! {
            <svg viewBox={format!("0 0 {BARS} 26")} preserveAspectRatio="none">
                <path class="ok" d={ok_path} />
                <path class="failed earlier" d={earlier_path} />
                <path class="failed" d={failed_path} />
                <path class="gone" d={lost.concat()} />
            </svg>
        }
    }

    fn basis_points(self, at_ms: u64) -> u64 {
        at_ms.min(self.end_ms) * 10_000 / self.end_ms.max(1)
    }
}

/// Explains the symbols that every chart has, followed by the `extra` ones.
pub(super) fn legend(extra: impl IntoIterator<Item = &'static str>, messages: Messages) -> Html {
    html! {
        <p class="key-row" aria-hidden="true">
            for symbol in ["look", "change", "failed", "before"].into_iter().chain(extra) {
                <span class={format!("of-{symbol}")}>{ messages.text(&format!("page-key-{symbol}")) }</span>
            }
        </p>
    }
}
