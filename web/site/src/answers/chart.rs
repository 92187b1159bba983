//! The chart of what each node timeout costs. It is a table with bars, so every value is also text.

use slotscope_tutorial::answer::{Spread, TimeoutChart, TimeoutPoint};
use slotscope_web::{
    i18n::{Messages, format_seconds},
    t,
};
use yew::prelude::*;

use super::{seconds, versions};

pub(super) fn view(chart: &TimeoutChart, messages: &Messages) -> Html {
    let highest = |of: fn(&TimeoutPoint) -> u32| chart.points.iter().map(of).max().unwrap_or(0);
    let (longest_outage, most_lost) =
        (highest(|it| it.outage_ms.max), highest(|it| it.lost_writes.max));
    let row = |point: &TimeoutPoint| {
        let TimeoutPoint { timeout_ms, outage_ms: outage, lost_writes: lost, needless_failovers } =
            *point;
        html! {
            <tr>
                <th scope="row">{ seconds(messages, timeout_ms.into()) }</th>
                <td>
                    { seconds(messages, outage.median.into()) }{ range(outage, format_seconds) }
                    { bar(outage.median, longest_outage) }
                </td>
                <td>{ lost.median }{ range(lost, |n| n.to_string()) }{ bar(lost.median, most_lost) }</td>
                <td>
                    { t!(messages, "answers-chart-runs", n = needless_failovers, runs = chart.seeds) }
                    { bar(needless_failovers, chart.seeds) }
                </td>
            </tr>
        }
    };
    let pause = seconds(messages, chart.pause_ms.into());
    let columns = [
        (t!(messages, "answers-chart-outage"), t!(messages, "answers-chart-outage-when")),
        (t!(messages, "answers-chart-lost"), t!(messages, "answers-chart-lost-when")),
        (
            t!(messages, "answers-chart-needless"),
            t!(messages, "answers-chart-needless-when", pause = pause),
        ),
    ];
    let version = versions::display_name(&chart.version);
    html! {
        <figure class="answer-chart">
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ t!(messages, "answers-chart-timeout") }</th>
                        { for columns.map(|(name, when)| html! { <th scope="col">{ name }{ " " }<small>{ when }</small></th> }) }
                    </tr>
                </thead>
                <tbody>{ for chart.points.iter().map(row) }</tbody>
            </table>
            <figcaption>{ t!(messages, "answers-chart-note", runs = chart.seeds, version = version, rate = chart.writes_per_second) }</figcaption>
        </figure>
    }
}

fn range(spread: Spread, format: fn(u64) -> String) -> Html {
    html! { <small>{ format!(" ({}–{})", format(spread.min.into()), format(spread.max.into())) }</small> }
}

fn bar(value: u32, scale: u32) -> Html {
    let percent = 100.0 * f64::from(value) / f64::from(scale.max(1));
    html! { <span style={format!("width:{percent:.1}%")} /> }
}
