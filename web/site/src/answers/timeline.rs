//! The bars below a figure: for how long each server was a master, a replica, frozen or dead.

use anyhow::{Error, Result};
use slotscope_core::{sim::World, time::Instant};
use slotscope_tutorial::{
    answer::AnswerRun,
    snapshot::{ClusterSnapshot, Process, Role, Server},
};
use slotscope_web::{
    i18n::Messages,
    t,
    view::diagram::{hue_class, state_name},
};
use yew::prelude::*;

use super::seconds;

/// One sample is about three pixels wide.
const SAMPLES: u64 = 200;
/// More bars would push the figure's buttons off the first screen.
const MAX_BARS: usize = 4;
const MIN_DURATION_MS: u64 = 2000;
const TICK_STEPS_MS: [u64; 6] = [1000, 2000, 5000, 10_000, 20_000, 60_000];

/// A server's state, and the number of samples for which it lasts.
struct Period {
    server: Server,
    is_in_minority: bool,
    since: Instant,
    samples: u32,
}

/// Replays the run. Draws nothing unless servers of the figure change roles.
pub(super) fn view(run: &AnswerRun, messages: &Messages) -> Result<Html> {
    let duration = run.frames.last().map_or(0, |last| last.at.ms_since(run.starts_at));
    if duration < MIN_DURATION_MS {
        return Ok(Html::default());
    }
    // The margins give the first and the last state a width.
    let start = run.starts_at.as_millis().saturating_sub(duration / 6);
    let length = run.starts_at.as_millis() + duration + duration / 6 - start;
    let bars = sample(run, start, length)?;
    let has_failover =
        bars.iter().any(|bar| bar.iter().any(|it| it.server.role != bar[0].server.role));
    if !has_failover || !(2..=MAX_BARS).contains(&bars.len()) {
        return Ok(Html::default());
    }
    let step = TICK_STEPS_MS.into_iter().find(|step| length / step < 6).unwrap_or(length / 4);
    // A label at the very end would stick out of the figure.
    let ticks = (start.div_ceil(step)..=(start + length * 97 / 100) / step).map(|n| {
        let permille = (n * step - start) * 1000 / length;
        html! { <span style={format!("left:{}.{}%", permille / 10, permille % 10)}>{ seconds(messages, n * step) }</span> }
    });
    Ok(html! {
        <div class="answer-timeline">
            { for bars.iter().map(|periods| bar(periods, messages)) }
            <div class="answer-ticks" aria-hidden="true">{ for ticks }</div>
        </div>
    })
}

/// The periods of each drawn server that exists throughout and changes its state.
fn sample(run: &AnswerRun, start_ms: u64, length_ms: u64) -> Result<Vec<Vec<Period>>> {
    let mut world =
        World::replay_operations(run.plan.clone(), &run.journal, Instant::from_millis(start_ms))
            .map_err(Error::msg)?;
    let capture = |n| {
        let at = Instant::from_millis(start_ms + length_ms * n / SAMPLES);
        world.seek(at);
        (at, ClusterSnapshot::capture(&world))
    };
    let samples: Vec<_> = (0..SAMPLES).map(capture).collect();
    let ports = samples[0].1.servers.iter().map(|server| server.port);
    let drawn =
        ports.filter(|port| run.frames.iter().any(|frame| frame.cluster.server(*port).is_some()));
    Ok(drawn
        .filter_map(|port| periods(&samples, port))
        .filter(|periods| periods.len() > 1)
        .collect())
}

fn periods(samples: &[(Instant, ClusterSnapshot)], port: u16) -> Option<Vec<Period>> {
    let state = |period: &Period| {
        let Server { process, role, shard, .. } = period.server;
        (process, (process == Process::Running).then_some((role, shard, period.is_in_minority)))
    };
    let mut periods: Vec<Period> = Vec::new();
    for (at, cluster) in samples {
        let is_in_minority = cluster
            .partition
            .iter()
            .any(|side| side.contains(&port) && 2 * side.len() < cluster.servers.len());
        let next = Period {
            server: cluster.server(port)?.clone(),
            is_in_minority,
            since: *at,
            samples: 1,
        };
        match periods.last_mut() {
            Some(last) if state(last) == state(&next) => last.samples += 1,
            _ => periods.push(next),
        }
    }
    Some(periods)
}

fn bar(periods: &[Period], messages: &Messages) -> Html {
    let name = |period: &Period| {
        let state = state_name(&period.server, messages);
        if period.is_in_minority { t!(messages, "figure-cut-off", state = state) } else { state }
    };
    let parts = periods.iter().map(|period| {
        let kind = match (period.server.process, period.server.role) {
            (Process::Dead | Process::Frozen, _) => "stopped",
            (Process::Running, Role::Master) => "master",
            (Process::Running, Role::Replica | Role::Sentinel) => "replica",
        };
        html! {
            <div class={classes!(hue_class(&period.server), period.is_in_minority.then_some("answer-cut-off"))} data-kind={kind} style={format!("flex:{}", period.samples)} title={name(period)}>
                <span class={(kind == "master").then_some("diagram-on-hue")}>{ name(period) }</span>
            </div>
        }
    });
    let describe = |period: &Period| {
        format!("{}: {}", seconds(messages, period.since.as_millis()), name(period))
    };
    let description = periods.iter().map(describe).collect::<Vec<_>>().join("; ");
    html! { <><b>{ periods[0].server.port }</b><div class="answer-bar" role="img" aria-label={description}>{ for parts }</div></> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_visible_change_starts_a_period() {
        let states = [
            (Process::Running, Role::Master),
            (Process::Dead, Role::Master),
            (Process::Dead, Role::Replica),
            (Process::Running, Role::Replica),
        ];
        let samples = states.map(|(process, role)| {
            let servers = vec![Server { port: 7000, process, role, ..Server::default() }];
            (Instant::from_millis(0), ClusterSnapshot { servers, ..ClusterSnapshot::default() })
        });
        let lengths: Vec<_> =
            periods(&samples, 7000).unwrap().iter().map(|it| it.samples).collect();
        assert_eq!(lengths, [1, 2, 1]);
        assert!(periods(&samples, 7001).is_none());
    }
}
