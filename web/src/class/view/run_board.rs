//! The students' drill runs on the projector, on one time axis with the reference solution.

use std::collections::BTreeSet;

use yew::prelude::*;

use super::widgets::Controls;
use crate::{
    class::{
        format::{display_name, format_clock},
        teacher::{Action, JudgedRun},
    },
    worker::drill::report::{Timeline, typed_line},
};

/// The axis uses the smallest of these intervals that needs at most [`MAX_LABELS`] labels.
const LABEL_INTERVALS_S: [u64; 7] = [30, 60, 120, 300, 600, 1200, 3600];
const MAX_LABELS: u64 = 6;
/// The CSS class and the message id of each symbol.
const LEGEND: [(&str, &str); 4] = [
    ("read", "legend-read"),
    ("change", "legend-change"),
    ("failed", "legend-failed"),
    ("lost", "legend-lost"),
];

pub(super) fn run_board(controls: &Controls, runs: &[JudgedRun<'_>], online: usize) -> Html {
    let lang = controls.lang;
    let finished = runs.iter().map(|run| run.submission.number).collect::<BTreeSet<_>>().len();
    let timelines = runs.iter().flat_map(|run| [&run.report.timeline, &run.outcome.good_timeline]);
    let axis =
        Axis { seconds: timelines.map(|timeline| timeline.ok.len() as u64).fold(1, u64::max) };
    // Each cause has its own reference solution. Causes appear in the order of their first runs.
    let mut sorted = runs.to_vec();
    sorted.sort_by_key(|run| runs.iter().position(|first| first.report.twist == run.report.twist));
    let groups = sorted.chunk_by(|a, b| a.report.twist == b.report.twist);
    html! {
        <div class="runs" data-testid="class-runs-board">
            <h1>{ tr!(lang, "finished-count", n = finished, total = online.max(finished)) }</h1>
            <div>
                if runs.is_empty() {
                    <p class="empty">{ tr!(lang, "own-how") }</p>
                } else {
                    <div class="rows">{ for groups.map(|group| cause_section(controls, group, axis)) }</div>
                    { axis.labels() }
                    <p class="legend">{ for LEGEND.map(|(class, id)| html! { <span><i {class} />{ tr!(lang, id) }</span> }) }</p>
                }
            </div>
        </div>
    }
}

/// The runs with one cause, below their reference solution. `runs` is not empty.
fn cause_section(controls: &Controls, runs: &[JudgedRun<'_>], axis: Axis) -> Html {
    let first = runs[0].outcome;
    html! {
        <section>
            <p class="run reference" data-testid="class-good-run">
                if let Some((label, impact)) = first.numbers.get(1) { <b>{ label }</b><small>{ impact }</small> }
                { axis.timeline(&first.good_timeline) }
            </p>
            { for runs.iter().map(|JudgedRun { submission, report, outcome }| html! {
                <button
                    class="run"
                    data-testid="class-run"
                    data-verdict={outcome.verdict.id()}
                    onclick={controls.onclick(Action::Open(submission.run.clone()))}
                >
                    <b>{ display_name(controls.lang, &submission.name, submission.number) }</b>
                    <strong>{ &outcome.headline }</strong>
                    <small>{ &report.impact }</small>
                    { axis.timeline(&report.timeline) }
                </button>
            }) }
        </section>
    }
}

/// The time axis that all runs share.
#[derive(Clone, Copy)]
struct Axis {
    seconds: u64,
}

impl Axis {
    fn percent(self, ms: u64) -> f64 {
        ms as f64 / 10.0 / self.seconds as f64
    }

    fn style_at(self, ms: u64) -> String {
        format!("left: {}%", self.percent(ms))
    }

    fn labels(self) -> Html {
        let [.., longest] = LABEL_INTERVALS_S;
        let interval =
            LABEL_INTERVALS_S.into_iter().find(|interval| interval * MAX_LABELS >= self.seconds);
        // A label in the last 5% would be cut off.
        let times = (0..)
            .map(|n| n * interval.unwrap_or(longest) * 1000)
            .take_while(|ms| self.percent(*ms) < 95.0);
        html! { <p class="axis">{ for times.map(|ms| html! { <span style={self.style_at(ms)}>{ format_clock(ms) }</span> }) }</p> }
    }

    /// Draws successful, failed and lost writes, and the typed lines.
    fn timeline(self, timeline: &Timeline) -> Html {
        let classes = timeline.ok.iter().zip(&timeline.failed).map(|counts| match counts {
            (0, 0) => "idle",
            (_, 0) => "ok",
            _ => "failed",
        });
        let seconds: Vec<(u64, &'static str)> = (0..).zip(classes).collect();
        let spans = seconds.chunk_by(|(_, a), (_, b)| a == b).map(|span| {
            let ((start, class), width) = (span[0], self.percent(span.len() as u64 * 1000));
            html! { <i {class} style={format!("{}; width: {width}%", self.style_at(start * 1000))} /> }
        });
        let lost: BTreeSet<u64> = timeline.lost_at_ms.iter().map(|ms| ms / 1000).collect();
        let lines = timeline.marks.iter().filter_map(|mark| {
            let title = format!("$ {}", typed_line(&mark.step)?);
            let class = if mark.is_change { "change" } else { "read" };
            Some(html! { <i {class} style={self.style_at(mark.at_ms)} {title} /> })
        });
        html! {
            <span class="timeline" aria-hidden="true">
                { for spans }
                { for lost.iter().map(|second| html! { <i class="lost" style={self.style_at(second * 1000)} /> }) }
                { for lines }
            </span>
        }
    }
}
