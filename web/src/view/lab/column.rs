//! The Lab's column: the cluster's name and Undo, the summary, four actions, and folded sections.

use yew::prelude::*;

use super::{actions, applications, line_icon, menu::menu, panel, summary};
use crate::{
    model::{FormKind, LabAction, LabMsg, Menu, Msg, QuickAction, Route, Section},
    t,
    view::{ViewContext, embed, icon::Icon, node_card, status, timeline, why},
};

/// The ready-made clusters, by their number of masters. Each master has one replica.
const SIZES: [u16; 3] = [3, 6, 15];

/// Renders the column.
pub(super) fn column(cx: ViewContext<'_>) -> Html {
    let (w, node) = (cx.messages, actions::selected(cx));
    // A card, a story or two versions take the place of the summary.
    let has_summary = cx.run.question.is_none()
        && cx.run.twin().is_none()
        && (node.is_some() || !status::is_at_situation_start(cx));
    html! {
        <div class="lab-side">
            { header(cx) }
            <div class="lab-body">
                { timeline::branch_selector(cx) }
                { for status::lab_task(cx) }
                { context(cx) }
                { summary::subject(cx) }
                if has_summary { { summary::summary(cx) } }
                <div class="lab-actions" id="lab-actions" role="group" tabindex="-1" aria-label={t!(w, "tools")}>
                    { for actions::main_actions(cx).map(|action| actions::button(cx, action)) }
                </div>
                if !cx.page.lab.is_panel_in_menu { { for panel::panel(cx) } }
                if node.is_some() && has_summary && cx.run.scene.is_cluster_down() {
                    <p class="lab-warning">{ status::describe_cluster(cx) }</p>
                }
                if let Some(text) = status::full_disks(cx) { <p class="lab-warning" data-testid="disk-full">{ text }</p> }
                { for applications::applications(cx) }
                <div class="lab-sections">
                    { section(cx, Section::MoreActions, || actions::more_actions(cx)) }
                    if let Some(node) = node { { section(cx, Section::Knowledge, || node_card::node_card(cx, node.host)) } }
                    { section(cx, Section::Why, || why::choices(cx)) }
                </div>
            </div>
        </div>
    }
}

/// The open Why card, or else what the run is about.
fn context(cx: ViewContext<'_>) -> Html {
    html! {
        if cx.run.question.is_some() {
            <div class="lab-context lab-why" id="lab-why" tabindex="-1">
                { panel::close_button(cx, "why-close", LabMsg::CloseCard) }{ why::why(cx) }
            </div>
        } else if let Some(situation) = &cx.run.situation {
            <div class="lab-context">{ status::situation_intro(cx, situation) }</div>
        } else if let Some(figure) = cx.run.unchanged_figure() {
            <div class="lab-context">{ embed::figure_context(cx, figure) }</div>
        } else if cx.run.twin().is_some() {
            <div class="lab-context"><p class="say">{ t!(cx.messages, "twins") }</p></div>
        }
    }
}

fn header(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let id =
        if cx.run.has_only_independent_servers() { "lab-size-independent" } else { "lab-size" };
    let name = t!(w, id, n = cx.run.picture.present_hosts().count());
    html! {
        <div class="lab-header">
            <h1>{ t!(w, "lab") }</h1>
            { menu(cx, Menu::NewCluster, name, || new_cluster_entries(cx)) }
            if cx.run.branches.can_redo() {
                <button class="lab-undo" data-testid="action-redo" onclick={cx.on(Msg::QuickAction(QuickAction::Redo))}>{ t!(w, "redo") }</button>
            }
            <button
                class="lab-undo"
                id="action-undo"
                data-testid="action-undo"
                aria-keyshortcuts="Control+Z"
                aria-disabled={(!cx.run.branches.can_undo(&cx.run.sim)).to_string()}
                onclick={cx.on(Msg::QuickAction(QuickAction::Undo))}
            >{ line_icon("M2.5 2.5V6H6M2.8 6a5.5 5.5 0 1 1 0 4") }{ t!(w, "undo") }</button>
        </div>
    }
}

fn new_cluster_entries(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let size = |masters: u16| {
        html! {
            <button class="lab-entry" data-testid={format!("size-{}", masters * 2)} onclick={cx.on(Msg::Lab(LabMsg::NewCluster(masters)))}>
                <span>{ t!(w, "lab-size", n = masters * 2) }<small>{ t!(w, "lab-size-about", n = masters) }</small></span>
            </button>
        }
    };
    let form = |kind| actions::entry(cx, LabAction::Form(kind), Some(Menu::NewCluster));
    html! {
        <>
            <p class="lab-menu-title">{ t!(w, "lab-start-over") }</p>
            { for SIZES.map(size) }
            <hr />
            { for [FormKind::Size, FormKind::PastedCluster].map(form) }
            <a class="lab-entry" href={cx.links.route(&Route::Situations { id: None, filter: None })}>{ t!(w, "lab-situations") }</a>
        </>
    }
}

fn section(cx: ViewContext<'_>, section: Section, body: impl FnOnce() -> Html) -> Html {
    let id = match section {
        Section::MoreActions => "section-more",
        Section::Knowledge => "section-knows",
        Section::Why => "section-why",
    };
    let is_open = cx.page.lab.section == Some(section);
    let port = actions::selected(cx).map(|node| node.port.to_string()).unwrap_or_default();
    html! {
        <div class="lab-section">
            <button data-testid={id} aria-expanded={is_open.to_string()} onclick={cx.on(Msg::Lab(LabMsg::ToggleSection(section)))}>
                { t!(cx.messages, id, port = port) }{ Icon::Expand.view() }
            </button>
            if is_open { <div>{ body() }</div> }
        </div>
    }
}
