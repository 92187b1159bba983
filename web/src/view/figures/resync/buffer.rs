//! The fill of the output buffer over time, against its limits.

use yew::prelude::*;

use super::{Shard, share, size};
use crate::{t, view::figures::legend};

/// The time that the chart covers.
const WINDOW_S: u64 = 25;

impl Shard<'_> {
    fn buffer_bytes(self) -> u64 {
        self.master.replicas.iter().map(|replica| replica.buffer_bytes).max().unwrap_or(0)
    }

    /// The class, size and label of each limit that is set.
    fn limits(self) -> impl Iterator<Item = (&'static str, u64, String)> {
        let (w, limit) = (self.cx.messages, self.master.limit);
        let soft = t!(w, "resync-soft", size = size(limit.soft), seconds = limit.soft_s);
        let hard = t!(w, "resync-hard", size = size(limit.hard));
        [("resync-hard", limit.hard, hard), ("resync-soft", limit.soft, soft)]
            .into_iter()
            .filter(|(_, bytes, _)| *bytes > 0)
    }

    pub(super) fn buffer_summary(self) -> Html {
        let fill = t!(self.cx.messages, "resync-buffer-fill", size = size(self.buffer_bytes()));
        let parts: Vec<String> =
            [fill].into_iter().chain(self.limits().map(|(.., label)| label)).collect();
        html! { <p>{ parts.join(" · ") }</p> }
    }

    pub(super) fn buffer_chart(self) -> Html {
        let (w, now, window_ms) =
            (self.cx.messages, self.cx.run.sim.world().now(), WINDOW_S * 1000);
        let ages = self.sync.buffer_samples.iter().map(|(at, bytes)| (now.ms_since(*at), *bytes));
        let mut samples: Vec<(u64, u64)> = ages.filter(|(age, _)| *age <= window_ms).collect();
        samples.push((0, self.buffer_bytes()));
        let limit = self.master.limit;
        let top =
            samples.iter().map(|(_, bytes)| *bytes).fold(limit.hard.max(limit.soft), u64::max);
        let corners = [(0, 0), (samples[0].0, 0)];
        let point = |(age, bytes)| {
            format!("{:.1},{:.1}", 100.0 - share(age, window_ms), 100.0 - share(bytes, top))
        };
        let points: Vec<String> = samples.into_iter().chain(corners).map(point).collect();
        let line = |(class, bytes, _): (&'static str, u64, String)| {
            html! { <span {class} style={format!("bottom:{:.1}%", share(bytes, top))} /> }
        };
        html! {
            <>
                { legend(self.limits().map(|(class, _, label)| (class, label))) }
                <div class="resync-chart">
                    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"><polygon points={points.join(" ")} /></svg>
                    { for self.limits().map(line) }
                </div>
                <div class="resync-axis">
                    <span>{ t!(w, "resync-ago", seconds = WINDOW_S) }</span>
                    <b>{ t!(w, "resync-now", size = size(self.buffer_bytes())) }</b>
                </div>
            </>
        }
    }
}
