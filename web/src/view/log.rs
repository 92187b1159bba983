//! The merged log of all nodes. Clicking a line seeks to its time.

use yew::prelude::*;

use slotscope_core::sim::What;

use super::ViewContext;
use crate::{
    model::{ClockMsg, Export, LogMsg, Msg},
    t,
};

/// The maximum number of lines shown. Rewinding the clock reveals earlier ones.
const LINES: usize = 200;

/// Renders the Log tab.
pub(super) fn log(s: ViewContext<'_>) -> Html {
    let w = s.words;
    let filter = |of: Option<slotscope_core::sim::HostIdx>, text: String| {
        html! {
            <button
                aria-pressed={(s.run.log_of == of).to_string()}
                onclick={s.on(Msg::LogFiltered(of))}
            >{ text }</button>
        }
    };
    let filters =
        s.run.picture.each().map(|host| filter(Some(host), s.run.picture.port(host).to_string()));
    let past = s.run.sim.history().until(s.run.picture.now);
    let lines = past.iter().rev().filter_map(|record| {
        let What::Log { level, role, line } = &record.what else { return None };
        let host = record.host?;
        if s.run.log_of.is_some_and(|of| of != host) {
            return None;
        }
        let port = s.run.picture.port(host);
        let shard = s.run.scene.node(host).and_then(|n| n.shard);
        let here = record.at == s.run.picture.now;
        Some(html! {
            <button
                key={record.seq.to_string()}
                class={classes!("log-line", ViewContext::shard_class(shard), here.then_some("here"))}
                data-testid="log-line"
                data-node={port.to_string()}
                data-time-us={record.at.as_micros().to_string()}
                onclick={s.on(Msg::Clock(ClockMsg::ToRecord(record.seq, record.at)))}
            >
                <span class="log-where">{ port }</span>
                <span class="log-when">{ record.at.to_string() }</span>
                <span class="log-text">{ format!("{role} {} {line}", level.mark()) }</span>
            </button>
        })
    });
    let lines: Vec<Html> = lines.take(LINES).collect();
    html! {
        <div class="log">
            <div class="filters" role="group" aria-label={t!(w, "log-filter")}>
                { filter(None, t!(w, "log-all")) }
                { for filters }
                <button data-testid="log-explain" onclick={s.on(Msg::Log(LogMsg::OwnAsked))}>{ t!(w, "explain") }</button>
                <button data-testid="log-save" onclick={s.on(Msg::FileWanted(Export::Logs))}>{ t!(w, "files") }</button>
            </div>
            if lines.is_empty() { <p class="hint">{ t!(w, "log-empty") }</p> }
            <div class="log-lines">{ for lines }</div>
        </div>
    }
}
