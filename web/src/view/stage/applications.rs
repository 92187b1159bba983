//! Draws the clients at the bottom of the stage: applications with their writes, and the reader's
//! client with its slot map.

use slotscope_core::sim::{ClientEvent, What};
use slotscope_tutorial::{Highlight, Layer, ReaderClient};
use yew::prelude::*;

use super::{
    super::app::Event,
    ViewContext, slot_migration,
    text::{self, Line, Style},
};
use crate::{
    model::{Msg, Route, Tab},
    scene::{
        FreeSpace, NodeGlyph, Rect, Role, arc, frame::APP_HALF_HEIGHT, geometry::Point,
        layout::on_ruler, reader_client,
    },
    t,
};

/// The number of writes that an application normally shows.
const WRITES: usize = 100;
/// The most writes shown, packed closer together so that lost writes are still visible when they
/// are counted.
const WRITES_MAX: usize = 400;
/// In less room, the writes cannot be told apart.
const TICKS_WIDTH_MIN: f64 = 80.0;

/// Draws the clients that the current route and layers call for.
pub(super) fn clients(cx: ViewContext<'_>, space: &mut FreeSpace) -> Html {
    let (scene, staging) = (&cx.run.scene, &cx.page.staging);
    let only = [(0, scene.frame.centre.0, scene.frame.app_row.1)];
    let (apps, draw): (&[_], DrawApplication) = match cx.page.route {
        Route::Lab { .. } => (&scene.apps, lab_application),
        _ if !staging.shows(&Layer::App) => (&[], application),
        _ if !scene.named_apps.is_empty() => (&scene.apps, lab_application),
        _ if scene.sentinel_side.is_some() => (&scene.apps, application),
        _ if staging.shows(&Layer::Waits) => (&scene.apps, slot_migration::latency_bars),
        _ if staging.has_room(Highlight::App) => (&only, application),
        _ => (&[], application),
    };
    for (n, x, width) in apps {
        space.take(Rect::centred(
            (*x, scene.frame_of(*n).app_row.0),
            (*width, 2.0 * APP_HALF_HEIGHT),
        ));
    }
    if reader(cx).is_some() {
        space.take(reader_client::client_box(&scene.frame));
    }
    html! {
        <>
            <g>{ for apps.iter().map(|(n, x, width)| draw(cx, *n, *x, *width)) }</g>
            { for reader(cx).map(|reader| client(cx, reader)) }
        </>
    }
}

/// Explains the marks inside a lesson's application, if there is room above or beside it.
pub(super) fn tick_legend(cx: ViewContext<'_>, space: &mut FreeSpace) -> Option<Html> {
    let (staging, frame, w) = (&cx.page.staging, &cx.run.scene.frame, cx.messages);
    let has_ticks = cx.page.route.is_lesson()
        && cx.page.route != Route::Start
        && staging.shows(&Layer::App)
        && staging.has_room(Highlight::App)
        && !staging.shows(&Layer::Waits)
        && cx.run.scene.named_apps.is_empty()
        && cx.run.scene.sentinel_side.is_none();
    let stats = cx.run.picture.ledgers.first().filter(|_| has_ticks)?;
    let mut lines = vec![Line::plain(t!(w, "app-ticks"))];
    lines.extend((stats.errors > 0).then(|| Line::plain(t!(w, "app-ticks-failed"))));
    lines.extend((stats.lost > 0).then(|| Line::new(Style::Alarm, t!(w, "app-ticks-lost"))));
    let app =
        Rect::centred((frame.centre.0, frame.app_row.0), (frame.app_row.1, 2.0 * APP_HALF_HEIGHT));
    let mut places = space.around(app, text::size(frame, &lines));
    // Above the application, it could be taken for a server's label.
    places.sort_by_key(|place| place.bottom() <= app.y);
    let place = space.place_first(places)?;
    Some(text::draw(frame, &lines, place, frame.centre.0))
}

/// Draws an application, given its number, centre and width.
type DrawApplication = fn(ViewContext<'_>, u16, f64, f64) -> Html;

/// The reader's client, if it is drawn. A phone has room for it or for other commands, but not both.
pub(super) fn reader(cx: ViewContext<'_>) -> Option<&ReaderClient> {
    let staging = &cx.page.staging;
    let has_room = !cx.page.settings.narrow || staging.is_in_focus(Highlight::You);
    staging.client.as_ref().filter(|_| staging.shows(&Layer::You) && has_room)
}

/// Draws lines from each application to the nodes that can serve it.
pub(super) fn connections(
    cx: ViewContext<'_>,
    nodes: &[&NodeGlyph],
    space: &mut FreeSpace,
) -> Html {
    // In rows, the lines would pass behind other servers.
    if cx.run.scene.layout.has_rows {
        return Html::default();
    }
    let programs = cx.run.scene.apps.iter();
    let lines = programs.flat_map(|(app_index, x, width)| {
        // In a partition, applications belong to the first group.
        let stats = cx.run.picture.ledgers.get(usize::from(*app_index));
        let only = stats.and_then(|app| app.only);
        let y = cx.run.scene.frame_of(*app_index).app_row.0 - APP_HALF_HEIGHT;
        let is_reachable = move |n: &&&NodeGlyph| {
            // In the Sentinel comparison, an application connects to the nodes in its own slot map.
            if cx.run.scene.sentinel_side.is_some() {
                let mut known = stats.into_iter().flat_map(|app| &app.map);
                return known.any(|(.., owner)| *owner == n.host);
            }
            let sides = &cx.run.scene.sides;
            let owns = |slot| {
                let view = cx.run.picture.view(n.host);
                view.is_some_and(|view| view.owner(slot).is_some_and(|owner| owner.id == view.id))
            };
            (n.role == Role::Voter || n.is_stale_master)
                && sides.get(usize::from(n.host.0)).is_none_or(|side| *side <= 1)
                && only.is_none_or(owns)
        };
        nodes.iter().filter(is_reachable).map(move |n| {
            let (to_x, to_y) = n.position.centre();
            let reach = (width / 2.0 - APP_HALF_HEIGHT).max(0.0);
            ((to_x.clamp(x - reach, x + reach), y), (to_x, to_y))
        })
    });
    let lines = lines.map(|(from, to)| wire(cx, from, to, space));
    html! { <g class={classes!(cx.page.staging.dim_class(Highlight::App))}>{ for lines }</g> }
}

/// Draws a line from an application to a server.
pub(super) fn wire(cx: ViewContext<'_>, from: Point, to: Point, space: &mut FreeSpace) -> Html {
    let d = arc::detour_from_point(&cx.run.scene, from, to).unwrap_or_else(|| {
        // In the Lab, every server has a label. Beside their servers, they would run together.
        if !cx.page.route.shows_all() {
            space.avoid_line(from, to);
        }
        format!("M{:.1} {:.1}L{:.1} {:.1}", from.0, from.1, to.0, to.1)
    });
    html! { <path class="wire" {d} /> }
}

/// Draws an application in the lab: its name, slot map and error count. Its writes appear on the
/// timeline.
fn lab_application(cx: ViewContext<'_>, n: u16, x: f64, width: f64) -> Html {
    let (frame, w) = (&cx.run.scene.frame, cx.messages);
    let Some(stats) = cx.run.picture.ledgers.get(usize::from(n)) else { return Html::default() };
    let (left, middle) = (x - width / 2.0, cx.run.scene.frame_of(n).app_row.0);
    let text = cx.run.scene.frame.font_size;
    let name = if n == 0 { t!(w, "application") } else { t!(w, "application-n", n = n + 1) };
    let padding = (width * 0.08).min(20.0);
    let (inner_x, inner_width) = (left + padding, width - 2.0 * padding);
    let ranges = stats.map.iter().map(|(from, to, owner)| {
        let at = inner_x + on_ruler(u32::from(from.get()), inner_width);
        let range_width = on_ruler(u32::from(to.get()) - u32::from(from.get()) + 1, inner_width).max(1.0);
        html! { <rect class={classes!("band", ViewContext::shard_class(cx.run.picture.letter(*owner)))} x={at.to_string()} y={(middle + 9.0).to_string()} width={range_width.to_string()} height="5" /> }
    });
    // A narrow box shows only the most severe counter.
    let (count, bad) = match (stats.lost, stats.errors) {
        (0, errors) => (t!(w, "app-errors", n = errors), errors > 0),
        (lost, errors @ 1..) if inner_width > frame.label_size() * 20.0 => {
            (t!(w, "app-errors", n = errors) + &t!(w, "list") + &t!(w, "app-lost", n = lost), true)
        }
        (lost, _) => (t!(w, "app-lost", n = lost), true),
    };
    // Several applications side by side have room only for their numbers.
    let fits = |name: &str| Style::Strong.width(frame, &format!("{name}  {count}")) < inner_width;
    let name =
        [name, format!("#{}", n + 1)].into_iter().find(|name| fits(name)).unwrap_or_default();
    // A click opens the Writes tab. Keyboard users select the tab directly.
    let open = cx.link.callback(|e: MouseEvent| {
        e.stop_propagation();
        Event::Page(Msg::SelectTab(Tab::Writes))
    });
    html! {
        <g key={format!("program-{n}")} onclick={open} class={classes!("pressed", "app", stats.failing.then_some("failing"))} data-testid="application" data-errors={stats.errors.to_string()} data-lost={stats.lost.to_string()}>
            <rect class="program" x={left.to_string()} y={(middle - 24.0).to_string()} width={width.to_string()} height="48" rx="20" />
            <text class="name" x={inner_x.to_string()} y={(middle + text * 0.1).to_string()}>{ name }</text>
            <text class={classes!("count", bad.then_some("trouble"))} x={(inner_x + inner_width).to_string()} y={(middle + text * 0.1).to_string()} text-anchor="end">{ count }</text>
            <g aria-hidden="true">{ for ranges }</g>
        </g>
    }
}

/// Draws an application in a lesson: one tick per write, longer and red for a failed one.
fn application(cx: ViewContext<'_>, n: u16, x: f64, width: f64) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let Some(stats) = cx.run.picture.ledgers.get(usize::from(n)) else { return Html::default() };
    let middle = cx.run.scene.frame_of(n).app_row.0;
    let (left, half) = (x - width / 2.0, APP_HALF_HEIGHT);
    let about_lost = page.staging.layers.is_some() && page.staging.shows(&Layer::Lost);
    let lost = about_lost && stats.lost > 0;
    let both = lost && stats.errors > 0 && !page.staging.sparse && width > 400.0;
    let errors = t!(w, "app-errors", n = stats.errors);
    let count = match (lost, both) {
        (false, _) => errors,
        (true, false) => t!(w, "app-lost", n = stats.lost),
        (true, true) => format!("{errors}{}{}", t!(w, "list"), t!(w, "app-lost", n = stats.lost)),
    };
    // The ticks go between the name and the count.
    let frame = &cx.run.scene.frame;
    let from = left + 28.0 + Style::Strong.width(frame, &t!(w, "application"));
    let to = left + width - 28.0 - Style::Plain.width(frame, &count).max(frame.label_size() * 5.0);
    let past = cx.run.sim.history().until(cx.run.picture.now).iter().rev();
    let events = past.filter_map(|record| match &record.what {
        What::Client { client, event } if *client == n => Some(event),
        _ => None,
    });
    let mut lost_writes = Vec::new();
    let writes = events.filter_map(|event| match event {
        ClientEvent::Acked { write } if lost_writes.contains(write) => Some("write lost"),
        ClientEvent::Acked { .. } => Some("write"),
        ClientEvent::Error { .. } => Some("write error"),
        ClientEvent::LostWrite { write, .. } => {
            lost_writes.push(*write);
            None
        }
        ClientEvent::Sent { .. }
        | ClientEvent::Copied { .. }
        | ClientEvent::Moved { .. }
        | ClientEvent::Stale { .. }
        | ClientEvent::MapLoaded(_) => None,
    });
    let mut paths =
        [("write", String::new()), ("write error", String::new()), ("write lost", String::new())];
    let capacity = match (to - from < TICKS_WIDTH_MIN, lost) {
        (true, _) => 0,
        (false, true) => WRITES_MAX,
        (false, false) => WRITES,
    };
    let writes: Vec<&str> = writes.take(capacity).collect();
    let first_lost = writes.iter().rposition(|class| *class == "write lost");
    let shown = first_lost.map_or(WRITES, |at| WRITES.max(at + 10));
    let step = (to - from) / f64::from(u32::try_from(shown).unwrap_or(1));
    for (at, class) in (0_u32..).zip(writes.into_iter().take(shown)) {
        let x = to - f64::from(at) * step;
        let half = if class == "write" { 5.0 } else { 11.0 };
        if let Some((_, path)) = paths.iter_mut().find(|(name, _)| *name == class) {
            path.push_str(&format!("M{x:.1} {}v{}", middle - half, half * 2.0));
        }
    }
    let class = classes!(
        "app",
        stats.failing.then_some("failing"),
        about_lost.then_some("about-lost"),
        page.staging.dim_class(Highlight::App)
    );
    html! {
        <g
            {class}
            data-testid="application"
            data-failing={stats.failing.to_string()}
            data-errors={stats.errors.to_string()}
            data-lost={stats.lost.to_string()}
        >
            <rect class="program" x={left.to_string()} y={(middle - half).to_string()} width={width.to_string()} height="48" rx="24" />
            <text class="name" x={(left + 20.0).to_string()} y={(middle + 5.0).to_string()}>{ t!(w, "application") }</text>
            { for paths.into_iter().map(|(class, d)| html! { <path {class} {d} /> }) }
            <text class="count" x={(left + width - 20.0).to_string()} y={(middle + 5.0).to_string()} text-anchor="end">{ count }</text>
        </g>
    }
}

/// Draws the reader's client with its slot map.
fn client(cx: ViewContext<'_>, reader: &ReaderClient) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let Rect { x, y, width, height } = reader_client::client_box(&cx.run.scene.frame);
    let (map_x, map_width) = (x + 24.0, width - 48.0);
    let (name_y, map_y) = (y + height * 0.41, y + height * 0.58);
    let notes = reader.map.ranges().iter().map(|(from, to, owner)| {
        let left = map_x + on_ruler(u32::from(from.get()), map_width);
        let span = on_ruler(u32::from(to.get()) - u32::from(from.get()) + 1, map_width);
        let shard = cx.run.picture.by_port(owner.port).and_then(|host| cx.run.picture.letter(host));
        // A single slot would be too thin to see, so draw it wider and taller.
        let (width, overhang) = if span < 4.0 { (5.0, 4.0) } else { (span, 0.0) };
        let piece = html! {
            <rect class={classes!("band", ViewContext::shard_class(shard), (overhang > 0.0).then_some("single"))} x={left.to_string()} y={(map_y - overhang).to_string()} width={width.to_string()} height={(12.0 + 2.0 * overhang).to_string()} />
        };
        (overhang > 0.0, piece)
    });
    let mut notes: Vec<(bool, Html)> = notes.collect();
    notes.sort_by_key(|(single, _)| *single);
    let caption = if reader.map.ranges().is_empty() {
        t!(w, "knows-port", port = reader.last_server.port.to_string())
    } else {
        t!(w, "slot-map-of-it")
    };
    html! {
        <g class={classes!("you", page.staging.dim_class(Highlight::You))} data-testid="client" data-notes={reader.map.ranges().len().to_string()}>
            <rect class="program" x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="20" />
            <text class="name" x={map_x.to_string()} y={name_y.to_string()}>{ t!(w, "your-program") }</text>
            <text class="small" x={(map_x + map_width).to_string()} y={name_y.to_string()} text-anchor="end">{ caption }</text>
            <rect class="notes" x={map_x.to_string()} y={map_y.to_string()} width={map_width.to_string()} height="12" rx="2" />
            { for notes.into_iter().map(|(_, piece)| piece) }
        </g>
    }
}
