//! The Yew views of the page. Text comes from `i18n`, and shapes from `scene`.

mod album;
mod app;
mod attach;
mod class_bridge;
mod clients;
pub mod code_page;
mod compare;
pub mod diagram;
mod dispatch;
mod drills;
mod embed;
mod explain;
mod figures;
mod files;
pub mod icon;
mod keys;
mod lab;
mod lab_actions;
mod lesson;
mod lesson_blocks;
mod lesson_title;
mod log;
mod map;
mod matrix;
mod node_card;
mod overlay;
mod projector;
mod prose;
mod repairs;
pub mod share_menu;
mod shell;
mod situations;
mod sorting_quiz;
mod stage;
mod start;
mod status;
mod strip;
mod terminal;
mod timeline;
pub mod top_bar;
mod version_comparison;
mod versions;
mod why;
mod writes;

pub use app::start;

use slotscope_core::sim::FlightKind;
use yew::{Callback, Html, NodeRef, html};

use crate::{
    i18n::{Messages, Script},
    model::{ClockMsg, Links, Msg, Page, Route, Run},
    platform,
};

/// The whole page without event handlers, for rendering at build time.
pub fn prerender(page: &Page, messages: &Messages, links: &Links) -> Html {
    let cx =
        ViewContext { page, run: &page.run, messages, links, link: &dispatch::Dispatch::default() };
    shell::shell(cx, &NodeRef::default(), &NodeRef::default())
}

/// Like [`prerender`], but only the stage.
pub fn prerender_stage(page: &Page, messages: &Messages, links: &Links) -> Html {
    let cx =
        ViewContext { page, run: &page.run, messages, links, link: &dispatch::Dispatch::default() };
    stage::stage(cx, &NodeRef::default())
}

/// The view of the current route. `canvas` and `other` are for the stage and for the run beside it.
fn screen(cx: ViewContext<'_>, canvas: &NodeRef, other: &NodeRef) -> Html {
    match &cx.page.route {
        Route::Start if start::is_hero(cx.page) => start::hero(cx, canvas),
        Route::Figure { .. } => Html::default(),
        Route::Start | Route::Lesson { .. } => lesson::lesson_screen(cx, canvas),
        Route::Map => map::map(cx),
        Route::Lab { .. } => lab::lab(cx, canvas, other),
        Route::Situations { .. } => situations::situations(cx),
        Route::Explain => explain::explain(cx),
        Route::Repairs { id } => repairs::repairs(cx, id.as_deref()),
        Route::Drills { .. } => drills::drills(cx, canvas),
        Route::Attach => attach::attach(cx, canvas),
    }
}

/// What every part of the screen draws from.
#[derive(Clone, Copy)]
pub(crate) struct ViewContext<'a> {
    pub page: &'a Page,
    /// The run that is drawn: that of the page, or the one beside it.
    pub run: &'a Run,
    pub messages: &'a Messages,
    pub links: &'a Links,
    pub link: &'a dispatch::Dispatch,
}

impl ViewContext<'_> {
    /// A callback that sends `msg` and ignores the event.
    pub fn on<E>(&self, msg: Msg) -> Callback<E> {
        let msg = match msg {
            // Record numbers belong to one run. For the compared run, seek by time.
            Msg::Clock(ClockMsg::ToRecord(_, at)) if !core::ptr::eq(self.run, &self.page.run) => {
                Msg::Clock(ClockMsg::To(at))
            }
            other => other,
        };
        self.link.callback(move |_| app::Event::Page(msg.clone()))
    }

    /// The class of a shard's hue and texture.
    pub fn shard_class(shard: Option<u8>) -> String {
        shard.map_or_else(|| "shard-none".into(), |s| format!("shard shard-{}", s % 6))
    }
}

/// The letter of a shard.
pub(crate) fn shard_letter(shard: Option<u8>) -> String {
    shard.map_or_else(String::new, |s| {
        let letter = char::from(b'A' + s % 26);
        if s < 26 { letter.to_string() } else { format!("{letter}{}", s / 26 + 1) }
    })
}

/// The name of a message as the bus has it.
pub(crate) const fn kind_name(kind: FlightKind) -> &'static str {
    match kind {
        FlightKind::Ping => "PING",
        FlightKind::Pong => "PONG",
        FlightKind::Meet => "MEET",
        FlightKind::Fail => "FAIL",
        FlightKind::Publish => "PUBLISH",
        FlightKind::AuthRequest => "FAILOVER_AUTH_REQUEST",
        FlightKind::AuthAck => "FAILOVER_AUTH_ACK",
        FlightKind::Update => "UPDATE",
        FlightKind::MfStart => "MFSTART",
        FlightKind::Module => "MODULE",
        FlightKind::Replication => "replication",
        FlightKind::Migration => "migration",
    }
}

/// The shape of a message, as a character.
pub(crate) const fn kind_symbol(kind: FlightKind) -> &'static str {
    match kind {
        FlightKind::Ping => "●",
        FlightKind::Pong => "○",
        FlightKind::Meet => "⊕",
        FlightKind::Fail => "◆",
        FlightKind::Publish => "◎",
        FlightKind::AuthRequest => "□",
        FlightKind::AuthAck => "■",
        FlightKind::Update => "▲",
        FlightKind::MfStart | FlightKind::Module => "⧗",
        FlightKind::Replication => "▪",
        FlightKind::Migration => "▸",
    }
}

/// A sentence whose Chinese words stay whole.
fn sentence(cx: ViewContext<'_>, text: &str) -> Html {
    if cx.page.settings.lang.script() != Script::Han {
        return html! { { text.to_owned() } };
    }
    let clauses = text.split_inclusive(['，', '。', '：', '；', '？']);
    html! { <>{ for clauses.map(|clause| html! { <span class="clause">{ platform::insert_word_breaks(clause) }</span> }) }</> }
}
