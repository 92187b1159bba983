//! The merged log of all nodes. Clicking a line seeks to its time.

use yew::prelude::*;

use slotscope_core::sim::{HostIdx, What};

use super::{ViewContext, app::Event};
use crate::{
    model::{ClockMsg, Export, LogMsg, Msg},
    platform, t,
};

/// The maximum number of lines shown. Rewinding the clock reveals earlier ones.
const MAX_LINES: usize = 200;

/// Renders the Log tab.
pub(super) fn log(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let options = cx.run.picture.all_hosts().map(|host| html! {
        <option value={host.0.to_string()} selected={cx.run.log_filter == Some(host)}>{ cx.run.picture.port(host) }</option>
    });
    let onchange = cx.link.callback(|event: yew::Event| {
        Event::Page(Msg::FilterLog(platform::value_of(&event).parse().ok().map(HostIdx)))
    });
    let past = cx.run.sim.history().until(cx.run.picture.now);
    let lines = past.iter().rev().filter_map(|record| {
        let What::Log { level, role, line } = &record.what else { return None };
        let host = record.host?;
        if cx.run.log_filter.is_some_and(|of| of != host) {
            return None;
        }
        let port = cx.run.picture.port(host);
        let shard = cx.run.scene.node(host).and_then(|n| n.shard);
        let here = record.at == cx.run.picture.now;
        Some(html! {
            <button
                key={record.seq.to_string()}
                class={classes!("log-line", ViewContext::shard_class(shard), here.then_some("here"))}
                data-testid="log-line"
                data-node={port.to_string()}
                data-time-us={record.at.as_micros().to_string()}
                onclick={cx.on(Msg::Clock(ClockMsg::ToRecord(record.seq, record.at)))}
            >
                <span class="log-where">{ port }</span>
                <span class="log-when">{ record.at.to_string() }</span>
                <span class="log-text">{ format!("{role} {} {line}", level.mark()) }</span>
            </button>
        })
    });
    let lines: Vec<Html> = lines.take(MAX_LINES).collect();
    html! {
        <div class="log">
            <div class="filters">
                <select data-testid="log-filter" aria-label={t!(w, "log-filter")} {onchange}>
                    <option value="" selected={cx.run.log_filter.is_none()}>{ t!(w, "log-all") }</option>
                    { for options }
                </select>
                <button data-testid="log-explain" onclick={cx.on(Msg::Log(LogMsg::ExplainCurrentRun))}>{ t!(w, "explain") }</button>
                <button data-testid="log-save" onclick={cx.on(Msg::Export(Export::Logs))}>{ t!(w, "files") }</button>
            </div>
            if lines.is_empty() { <p class="hint">{ t!(w, "log-empty") }</p> }
            <div class="log-lines">{ for lines }</div>
        </div>
    }
}
