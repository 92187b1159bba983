//! Draws the named applications, such as lock holders, with a line to each server that they use.

use slotscope_core::sim::apps::AppView;
use yew::prelude::*;

use super::{ViewContext, applications::wire, text::Style};
use crate::{
    scene::{FreeSpace, Rect, frame::APP_HALF_HEIGHT},
    t,
};

/// A wider box would be mostly empty.
const WIDTH_MAX: f64 = 150.0;

pub(super) fn draw(cx: ViewContext<'_>, space: &mut FreeSpace) -> Html {
    let scene = &cx.run.scene;
    let one = |(app, x, width): &(AppView, f64, f64)| {
        let size = (width.min(WIDTH_MAX), 2.0 * APP_HALF_HEIGHT);
        let place = Rect::centred((*x, scene.frame.app_row.0), size);
        space.take(place);
        let servers = app.servers.iter().filter_map(|host| scene.node(*host));
        // In rows, the lines would pass behind other servers.
        let servers = servers.filter(|node| node.up && node.is_shown() && !scene.layout.has_rows);
        let wires = servers.map(|node| wire(cx, (*x, place.y), node.position.centre(), space));
        html! { <g>{ for wires }{ application(cx, app, place) }</g> }
    };
    scene.named_apps.iter().map(one).collect()
}

fn application(cx: ViewContext<'_>, app: &AppView, place: Rect) -> Html {
    let (frame, w) = (&cx.run.scene.frame, cx.messages);
    let state = if app.is_stopped {
        t!(w, "named-app-stopped")
    } else if app.is_paused {
        t!(w, "named-app-paused")
    } else {
        t!(w, "named-app-running")
    };
    let fits = |text: &str| Style::Strong.width(frame, text) < place.width - 4.0;
    let mut name = app.name.clone();
    while !fits(&name) && name.pop().is_some() {}
    let ((centre, middle), line) = (place.centre(), frame.label_size());
    let [x, y, width, height] =
        [place.x, place.y, place.width, place.height].map(|n| n.to_string());
    let class =
        classes!("named-app", (app.is_paused || app.is_stopped).then_some("named-app-idle"));
    html! {
        <g {class} data-testid="named-application" data-name={app.name.clone()}>
            <title>{ format!("{}: {state}", app.name) }</title>
            <rect class="program" {x} {y} {width} {height} rx="16" />
            <text class="stage-strong" x={centre.to_string()} y={(middle - line * 0.2).to_string()}>{ name }</text>
            if fits(&state) { <text class="unit" x={centre.to_string()} y={(middle + line * 0.9).to_string()}>{ state }</text> }
        </g>
    }
}
