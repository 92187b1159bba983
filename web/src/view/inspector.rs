//! The Lab's inspector tabs: status, Why, writes, log, health matrix and console.

use yew::prelude::*;

use super::{ViewContext, console, log, matrix, shell::tab_name, status, why, writes};
use crate::{
    model::{Msg, Tab},
    t,
};

const TABS: [(Tab, &str); 6] = [
    (Tab::Node, "tab-node"),
    (Tab::Why, "tab-why"),
    (Tab::Writes, "tab-writes"),
    (Tab::Log, "tab-log"),
    (Tab::Matrix, "tab-matrix"),
    (Tab::Console, "tab-console"),
];

/// Renders the tabs that pass `is_needed`, with `open` selected.
pub(super) fn tabs(cx: ViewContext<'_>, open: Tab, is_needed: &dyn Fn(Tab) -> bool) -> Html {
    let tab = |(tab, id): (Tab, &'static str)| {
        html! {
            <button
                role="tab"
                data-testid={id}
                aria-selected={(open == tab).to_string()}
                aria-controls="reading"
                onclick={cx.on(Msg::SelectTab(tab))}
            >{ cx.messages.format(id, &[]) }</button>
        }
    };
    let needed = TABS.into_iter().filter(|(tab, _)| is_needed(*tab));
    html! { <div class="views" role="tablist" aria-label={t!(cx.messages, "inspector")}>{ for needed.map(tab) }</div> }
}

/// Renders the tab bar and the selected panel.
pub(super) fn inspector(cx: ViewContext<'_>) -> Html {
    let page = cx.page;
    let is_needed = |tab: Tab| {
        let is_usual = matches!(tab, Tab::Node | Tab::Why) || tab == page.tab;
        is_usual
            || page
                .limiting_task()
                .is_none_or(|lab_task| lab_task.needs_console && tab == Tab::Console)
    };
    let body = match page.tab {
        Tab::Node => status::status_panel(cx),
        Tab::Why => why::why(cx),
        Tab::Writes => writes::writes(cx),
        Tab::Matrix => matrix::matrix(cx),
        Tab::Log => log::log(cx),
        Tab::Console => console::transcript(cx),
    };
    html! {
        <>
            { tabs(cx, page.tab, &is_needed) }
            <div class={classes!("reading", tab_name(page.tab))} id="reading" role="tabpanel" tabindex="0">{ body }{ for status::lab_task(cx) }</div>
        </>
    }
}
