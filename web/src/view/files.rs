//! The export dialog and its downloads.

use yew::prelude::*;

use super::ViewContext;
use crate::{
    i18n::{Messages, format_seconds},
    model::{Export, Msg, Page},
    paint, platform,
    scene::{message_animations, pen::SvgWriter},
    t,
};

/// Renders a button with a description for each export.
pub(super) fn export_dialog(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let (from, to) = cx.page.diagram_span();
    let (from, to) = (format_seconds(from.as_millis()), format_seconds(to.as_millis()));
    let file = |id: &'static str, what: Export, name: String, about: String| {
        html! { <button class="link-card" data-testid={id} onclick={cx.on(Msg::Export(what))}><b>{ name }</b>{ about }</button> }
    };
    html! {
        <div class="files">
            { file("save-picture", Export::Picture, t!(w, "files-picture"), t!(w, "files-picture-about")) }
            { file("save-diagram", Export::Diagram, t!(w, "files-diagram"), t!(w, "files-diagram-about", from = from, to = to)) }
            { file("save-logs", Export::Logs, t!(w, "files-logs"), t!(w, "files-logs-about")) }
        </div>
    }
}

/// Generates an export and starts its download.
pub(super) fn save(export: Export, page: &Page, messages: &Messages) {
    let (name, bytes) = match export {
        Export::Picture => match picture(page, messages) {
            Some(picture) => ("cluster.svg", picture.into_bytes()),
            None => return,
        },
        Export::Diagram => ("messages.svg", page.diagram(messages).into_bytes()),
        Export::Logs => ("logs.zip", page.logs()),
    };
    platform::download(name, &bytes);
}

/// The stage as a standalone SVG, if the screen has one.
pub(super) fn picture(page: &Page, messages: &Messages) -> Option<String> {
    platform::stage_svg(&overlay_svg(page, messages))
}

/// Returns SVG for the layers above the stage: messages in flight, and the viewpoint label.
fn overlay_svg(page: &Page, messages: &Messages) -> String {
    let mut dots =
        message_animations::paused_dots(&page.run.scene, &page.flights(), page.run.sim.now());
    dots.retain(|dot| page.staging.shows_message(dot.kind));
    let mut sketch = SvgWriter { svg: paint::to_svg(&dots, page) };
    if let Some(observer) = page.run.scene.viewpoint {
        let observer = t!(messages, "eyes-of", port = page.run.picture.port(observer).to_string());
        sketch.text((40.0, 124.0), "font-size=\"14\"", &observer);
    }
    sketch.svg
}
