//! The figures beside the stage. Each shows what one kind of application sees, or one calculation.

mod batches;
mod hashing;
mod load;
mod locks;
mod reads;
mod resync;

use slotscope_core::sim::apps::AppKind;
use slotscope_tutorial::{Layer, lesson::FigureKind};
use yew::prelude::*;

use super::{ViewContext, stage};
use crate::t;

/// The figure that the Lab shows for each kind of application.
const LAB_FIGURES: [(AppKind, (FigureKind, &str)); 6] = [
    (AppKind::Writer, (FigureKind::Resync, "")),
    (AppKind::Lock, (FigureKind::Locks, "")),
    (AppKind::Reader, (FigureKind::Reads, "")),
    (AppKind::Load, (FigureKind::Load, "")),
    (AppKind::Pipeline, (FigureKind::Batches, "")),
    (AppKind::Subscriber, (FigureKind::Batches, "messages")),
];

/// Renders the stage, and beside it the figure of the lesson, or those of the Lab's applications.
pub(super) fn stage_with_figures(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (staging, w) = (&cx.page.staging, cx.messages);
    let wanted = match &staging.layers {
        Some(_) => staging.figure().into_iter().collect(),
        None => lab_figures(cx),
    };
    let figures = wanted.into_iter().filter_map(|(kind, variant)| figure(cx, kind, variant));
    html! {
        <StageRow
            stage={stage::stage(cx, canvas)}
            figures={figures.collect::<Vec<_>>()}
            has_servers={staging.shows(&Layer::Nodes)}
            figure_label={t!(w, "figures-show-figure")}
            scroll_label={t!(w, "figures-scroll")}
            servers_label={t!(w, "figures-show-servers")}
        />
    }
}

/// One figure for each kind of application that is running, the newest first.
fn lab_figures(cx: ViewContext<'_>) -> Vec<(FigureKind, &'static str)> {
    let figures = cx.run.picture.applications.iter().rev().filter(|app| !app.is_stopped);
    let figures = figures.filter_map(|app| LAB_FIGURES.iter().find(|(kind, _)| *kind == app.kind));
    let mut unique = Vec::new();
    for (_, figure) in figures {
        if !unique.contains(figure) {
            unique.push(*figure);
        }
    }
    unique
}

fn figure(cx: ViewContext<'_>, kind: FigureKind, variant: &str) -> Option<Html> {
    let content = match kind {
        FigureKind::Batches => batches::figure(cx, variant),
        FigureKind::Hashing => hashing::figure(cx, variant),
        FigureKind::Load => load::figure(cx, variant),
        FigureKind::Locks => locks::figure(cx, variant),
        FigureKind::Reads => reads::figure(cx, variant),
        FigureKind::Resync => resync::figure(cx, variant),
    }?;
    Some(html! { <div class="figure-panel" data-testid="figure-panel">{ content }</div> })
}

/// Renders a legend. The class of each entry colours its swatch.
fn legend(entries: impl IntoIterator<Item = (&'static str, String)>) -> Html {
    let entry =
        |(class, text)| html! { <li><i class={classes!("figure-swatch", class)} />{ text }</li> };
    html! { <ul class="figure-key">{ for entries.into_iter().map(entry) }</ul> }
}

#[derive(PartialEq, Properties)]
struct StageRowProps {
    stage: Html,
    figures: Vec<Html>,
    has_servers: bool,
    figure_label: AttrValue,
    servers_label: AttrValue,
    scroll_label: AttrValue,
}

/// A lesson on a phone has room for the figure or the servers, so it gets a switch.
#[function_component]
fn StageRow(props: &StageRowProps) -> Html {
    let prefers_servers = use_state(|| false);
    let has_figures = !props.figures.is_empty();
    let shows = match (has_figures, props.has_servers, *prefers_servers) {
        (false, ..) => None,
        (true, false, _) => Some("figure-only"),
        (true, true, false) => Some("figure"),
        (true, true, true) => Some("servers"),
    };
    let button = |is_servers: bool, label: &AttrValue| {
        let state = prefers_servers.clone();
        html! {
            <button aria-pressed={(*state == is_servers).to_string()} onclick={move |_| state.set(is_servers)}>{ label }</button>
        }
    };
    html! {
        <div class="stage-row" data-shows={shows}>
            { props.stage.clone() }
            if has_figures {
                <section class="figure-panels" tabindex="0" aria-label={props.figure_label.clone()}>
                    <h2 class="unseen">{ &props.figure_label }</h2>
                    { for props.figures.iter().cloned() }
                    if props.figures.len() > 1 { <p class="figure-more">{ &props.scroll_label }</p> }
                </section>
            }
            if has_figures && props.has_servers {
                <div class="figure-switch" data-testid="figure-switch">
                    { button(false, &props.figure_label) }{ button(true, &props.servers_label) }
                </div>
            }
        </div>
    }
}
