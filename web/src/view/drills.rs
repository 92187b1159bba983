//! Drills: the worker's tree as elements, and what the reader does to them as wishes.
//!
//! Only what must not wait for the worker is done here: the terminal's line, and the stage.

use std::{cell::RefCell, rc::Rc};

use slotscope_annex::drills::{
    ATTRIBUTES, BUSY, CLOCK, EXHIBIT, FIELD, HEAD, LINE, Node, Request, STAGE, WISH,
};
use slotscope_tutorial::drill::clock;
use yew::{
    html,
    html::Scope,
    prelude::*,
    virtual_dom::{AttributeOrProperty, Attributes, VTag},
};

use super::{
    ViewContext,
    app::{App, Event},
    stage,
};
use crate::{
    model::{DrillMsg, Msg, Page, Route, Typed},
    platform::{self, DrillWorker, Line},
    t,
};

/// What of a drill only a browser can hold.
#[derive(Debug, Default)]
pub(super) struct WorkerState {
    worker: Option<DrillWorker>,
    /// A reply is about to be shown.
    is_arriving: bool,
    /// The id of what gets the focus then.
    focus: Option<String>,
}

impl WorkerState {
    /// The request that is due. A worker that has failed, or is needed no more, ends.
    pub(super) fn due(&mut self, page: &mut Page) -> Option<Request> {
        if !matches!(page.route, Route::Drills { .. }) || page.drills.failure.is_some() {
            self.worker = None;
        }
        page.drill_request()
    }

    /// Hands it to the worker; `kept` is what the browser keeps of drills.
    pub(super) fn ask(&mut self, mut request: Request, kept: Option<String>, link: &Scope<App>) {
        (request.kept, request.months) = (kept.unwrap_or_default(), platform::months());
        request.home = platform::address_of("");
        if self.worker.is_none() {
            let then = link.callback(|reply| Event::Page(Msg::Drill(DrillMsg::Replied(reply))));
            self.worker = DrillWorker::start(&then);
        }
        if let (Some(worker), Ok(request)) = (&self.worker, postcard::to_allocvec(&request)) {
            worker.ask(&request);
        }
    }

    pub(super) fn arrives(&mut self, focus: Option<String>) {
        (self.is_arriving, self.focus) = (true, focus);
    }

    /// Once a reply is on the screen, its newest part comes into sight.
    pub(super) fn rendered(&mut self, is_narrow: bool) {
        if !core::mem::take(&mut self.is_arriving) {
            return;
        }
        platform::scroll_to_end(".drill-log");
        platform::scroll_to_end(".advices");
        if let Some(id) = self.focus.take() {
            // A phone's keyboard would cover the alert.
            platform::focus_id(if is_narrow { HEAD } else { &id });
            platform::scroll_to_top("html");
        }
    }
}

/// Does the browser's part of a wish, mostly in the terminal's line; what is left of it for the page.
///
/// At once, within the browser's event: a message may wait, and by then the next letters are in the line.
fn grant(wish: String, history: &RefCell<Typed>) -> Option<String> {
    if wish.starts_with("see ") {
        // On a phone the stage lies above that button.
        platform::scroll_to(EXHIBIT);
    }
    let Some(line) = Line::of(LINE) else { return Some(wish) };
    let typed = line.text();
    let (text, wish) = match wish.split_once(' ').unwrap_or((&wish, "")) {
        ("send", _) => (String::new(), Some(format!("line {typed}"))),
        ("interrupt", _) => (String::new(), Some(wish)),
        ("tap", word) => (format!("{} {word} ", typed.trim_end()).trim_start().into(), None),
        ("rub", _) => (typed.trim_end().trim_end_matches(|c| c != ' ').into(), None),
        (way @ ("earlier" | "later"), _) => (history.borrow_mut().recall(way == "earlier"), None),
        _ => return Some(wish),
    };
    line.write(&text);
    if wish.is_some() {
        history.borrow_mut().back = 0;
    }
    wish
}

/// The wish of a key that was pressed in the terminal's line.
pub(super) fn of_key(key: &KeyboardEvent) -> Option<&'static str> {
    platform::attribute_at(key, "id").filter(|id| id == LINE && !key.is_composing())?;
    match key.key().as_str() {
        "ArrowUp" => Some("earlier"),
        "ArrowDown" => Some("later"),
        "c" if key.ctrl_key() && !Line::of(LINE)?.has_selection() => Some("interrupt"),
        _ => None,
    }
}

/// The screen.
pub(super) fn drills(s: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (drills, is_narrow) = (&s.page.drills, s.page.settings.narrow);
    let history = Rc::clone(&drills.typed);
    let onclick = s.link.callback(move |e: MouseEvent| {
        let wish = platform::attribute_at(&e, WISH);
        // Whoever used the pointer types on; whoever used a key stays where the focus is.
        if wish.is_some() && e.detail() > 0 && !is_narrow {
            platform::focus_id(LINE);
        }
        Event::InDrill(wish.and_then(|wish| grant(wish, &history)))
    });
    let oninput = s.link.callback(|e: InputEvent| {
        let field = platform::attribute_at(&e, FIELD);
        Event::InDrill(field.map(|field| format!("{field} {}", platform::value_of_input(&e))))
    });
    let history = Rc::clone(&drills.typed);
    let onsubmit = s.link.callback(move |e: SubmitEvent| {
        e.prevent_default();
        Event::InDrill(grant("send".into(), &history))
    });
    let history = Rc::clone(&drills.typed);
    let onkeydown = s.link.callback(move |key: KeyboardEvent| {
        let wish = of_key(&key);
        if wish.is_some() {
            key.prevent_default();
        }
        Event::InDrill(wish.and_then(|wish| grant(wish.into(), &history)))
    });
    let screen = match &drills.shown {
        Some(shown) => element(s, &shown.screen, canvas),
        None => {
            html! { <main class="boot"><h1 class="say">{ t!(s.words, "drills") }{ " …" }</h1></main> }
        }
    };
    let failure = drills.failure.as_deref().map(|error| {
        html! {
            <p class="notice" role="alert" data-testid="drill-failure">
                { t!(s.words, "drills-failed", error = error) }
                <button class="offer" data-wish="">{ t!(s.words, "drills-retry") }</button>
            </p>
        }
    });
    html! {
        <div class={classes!("on-call", drills.bound_for().map(|_| "behind"))} {onclick} {oninput} {onkeydown} {onsubmit}>
            <link rel="stylesheet" href={platform::file("drills/style.css")} />
            { screen }
            { failure.unwrap_or_default() }
        </div>
    }
}

fn element(s: ViewContext<'_>, node: &Node, canvas: &NodeRef) -> Html {
    let now = s.page.drills.bound_for().unwrap_or(s.run.now());
    let mut tag = match node.tag.as_str() {
        "" => return node.text.clone().into(),
        STAGE => return stage::stage(s, canvas),
        CLOCK => return clock(now).into(),
        name => VTag::new(name.to_owned()),
    };
    let busy = if s.page.drills.is_busy() { "true" } else { "false" };
    let value = |name: &&str| {
        let value = node.attribute(name).map(|value| if *name == BUSY { busy } else { value });
        value.map(|value| AttributeOrProperty::Attribute(value.to_owned().into()))
    };
    static KEYS: &[&str] = &ATTRIBUTES;
    tag.attributes = Attributes::Dynamic { keys: KEYS, values: KEYS.iter().map(value).collect() };
    tag.key = node.attribute("id").map(Into::into);
    if node.attribute("type") == Some("range") {
        tag.set_value(now.as_millis().to_string());
    }
    for child in &node.children {
        tag.add_child(element(s, child, canvas));
    }
    tag.into()
}
