//! Draws the node timeout as a countdown: how long each master still waits for one server's PONG.

use slotscope_core::{node::Health, sim::HostIdx};
use slotscope_tutorial::Layer;
use yew::prelude::*;

use super::{ViewContext, health_id};
use crate::{i18n::format_seconds, scene::Role, source::picture::Picture, t};

/// The width of the figure, in its own units.
const WIDTH: f64 = 220.0;
const HEADER_HEIGHT: f64 = 60.0;
const ROW_HEIGHT: f64 = 32.0;
const BAR_WIDTH: f64 = WIDTH - 28.0;

/// One master's wait for a PONG.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Timer {
    port: u16,
    health: Health,
    /// The whole timeout while no PING is unanswered.
    left_ms: u64,
    timeout_ms: u64,
}

impl Timer {
    fn read(picture: &Picture, observer: HostIdx, subject: HostIdx) -> Option<Self> {
        let view = picture.view(observer).filter(|_| observer != subject)?;
        let peer = view.peers.iter().find(|peer| picture.ids.get(&peer.id) == Some(&subject))?;
        let waited_ms = peer.ping_sent.map_or(0, |sent| picture.now.ms_since(sent));
        let timeout_ms = view.node_timeout_ms;
        let left_ms =
            if peer.health == Health::Ok { timeout_ms.saturating_sub(waited_ms) } else { 0 };
        Some(Self { port: picture.port(observer), health: peer.health, left_ms, timeout_ms })
    }
}

/// Draws the countdown below the left end of the slot bar, if the lesson shows one.
pub(super) fn countdown(cx: ViewContext<'_>) -> Option<Html> {
    let (scene, w) = (&cx.run.scene, cx.messages);
    let subject = cx.page.staging.layers.iter().flatten().find_map(|layer| match layer {
        Layer::Countdown(port) => scene.by_port(*port),
        _ => None,
    })?;
    // A replica that has taken over had no part in detecting the failure.
    let masters = scene.nodes.iter().filter(|n| n.role == Role::Voter && n.shard != subject.shard);
    let timers: Vec<Timer> =
        masters.filter_map(|n| Timer::read(&cx.run.picture, n.host, subject.host)).collect();
    let seconds = format_seconds(timers.first()?.timeout_ms);
    let room = scene.frame.figure?;
    let height = HEADER_HEIGHT + ROW_HEIGHT * f64::from(u32::try_from(timers.len()).ok()?) + 8.0;
    let scale = (room.width / WIDTH).min(room.height / height);
    let transform = format!("translate({:.1} {:.1}) scale({scale:.3})", room.x, room.y);
    Some(html! {
        <g class="countdown" data-testid="countdown" {transform}>
            <rect class="figure-card" width={WIDTH.to_string()} height={height.to_string()} rx="12" />
            <text class="figure-strong" x="14" y="27">{ t!(w, "countdown-title", port = subject.port.to_string()) }</text>
            <text class="figure-note" x="14" y="51">{ t!(w, "countdown-timeout", seconds = seconds) }</text>
            { for (0_u32..).zip(timers).map(|(index, timer)| row(cx, index, timer)) }
        </g>
    })
}

fn row(cx: ViewContext<'_>, index: u32, timer: Timer) -> Html {
    // Rounded up, so that an ordinary round trip does not start the countdown.
    let tenths = timer.left_ms.div_ceil(100);
    let text = match timer.health {
        Health::Ok if tenths * 100 >= timer.timeout_ms => t!(cx.messages, "countdown-answered"),
        Health::Ok => {
            t!(cx.messages, "countdown-left", seconds = format!("{}.{}", tenths / 10, tenths % 10))
        }
        Health::Pfail => "PFAIL".to_owned(),
        Health::Fail => "FAIL".to_owned(),
    };
    let percent = u32::try_from(tenths * 10_000 / timer.timeout_ms.max(1)).unwrap_or(100).min(100);
    html! {
        <g
            class={classes!((timer.health != Health::Ok).then_some("countdown-expired"))}
            data-testid="countdown-row"
            data-observer={timer.port.to_string()}
            data-health={health_id(timer.health)}
            transform={format!("translate(0 {})", HEADER_HEIGHT + f64::from(index) * ROW_HEIGHT)}
        >
            <text x="14" y="17">{ t!(cx.messages, "countdown-observer", port = timer.port.to_string()) }</text>
            <rect class="countdown-track" x="14" y="23" width={BAR_WIDTH.to_string()} height="5" rx="2.5" />
            <rect class="countdown-bar" x="14" y="23" width={format!("{:.1}", BAR_WIDTH * f64::from(percent) / 100.0)} height="5" rx="2.5" />
            <text class="countdown-value" x={(WIDTH - 14.0).to_string()} y="17">{ text }</text>
        </g>
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::{sim::Action, time::Instant};

    use super::*;
    use crate::source::sim::{Sim, lab_plan};

    #[test]
    fn the_server_is_suspected_when_the_countdown_ends() {
        let mut sim = Sim::new(lab_plan(7)).unwrap();
        sim.seek(Instant::from_millis(3000));
        sim.act(Action::Kill(HostIdx(2)));
        let mut after = |ms| {
            sim.seek(sim.now().plus_ms(ms));
            Timer::read(&sim.picture(), HostIdx(0), HostIdx(2)).unwrap()
        };
        let running = after(2000);
        assert!(running.left_ms < running.timeout_ms, "{running:?}");
        assert_eq!(after(running.left_ms - 1), Timer { left_ms: 1, ..running });
        // The cron checks ten times a second.
        assert_ne!(after(200).health, Health::Ok);
    }
}
