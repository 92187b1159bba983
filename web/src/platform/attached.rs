//! What `slotscope attach` sees: it serves this page, and the newest state beside it.

use gloo_net::http::Request;
use js_sys::{Array, JSON, Reflect};
use slotscope_core::{
    client::remote_snapshot::RemoteSnapshot,
    node::{MoveStage, MoveView},
    slot::Slot,
};
use wasm_bindgen::JsValue;

use crate::source::report::{ClusterEvent, NodeReport, Report};

/// The newest state, once there is a newer one than `since`. None: nobody looks at a cluster for this page.
pub async fn attached(since: u64) -> Option<Report> {
    let answer = Request::get(&format!("attach.json?since={since}")).send().await.ok()?;
    let text = answer.text().await.ok().filter(|_| answer.ok())?;
    // Some web servers answer every address with a page.
    let told = JSON::parse(&text).ok()?;
    Some(Report {
        turn: number(&told, "turn"),
        now_ms: number(&told, "now_ms"),
        through: text_of(&told, "through"),
        state: text_of(&told, "state"),
        status: each(&told, "status")
            .map(|it| (text_of(&it, "lang"), text_of(&it, "text")))
            .collect(),
        nodes: each(&told, "nodes").map(|node| heard(&node)).collect(),
        news: each(&told, "news").map(|piece| news(&piece)).collect(),
    })
}

fn heard(node: &JsValue) -> NodeReport {
    NodeReport {
        id: text_of(node, "id"),
        answers: of(node, "answers").is_truthy(),
        silence: text_of(node, "silence"),
        at_ms: number(node, "at_ms"),
        told: RemoteSnapshot {
            nodes: text_of(node, "nodes"),
            info: text_of(node, "info"),
            replication: text_of(node, "replication"),
            time_ms: number(node, "time_ms"),
        },
        moves: each(node, "moves").map(|job| moving(&job)).collect(),
    }
}

/// Of the many states before the pause the stage makes one.
fn moving(job: &JsValue) -> MoveView {
    let (is_export, state) = (of(job, "is_export").is_truthy(), text_of(job, "state"));
    let late = [MoveStage::Paused, MoveStage::Granted, MoveStage::CleaningUp];
    let early = if is_export { MoveStage::Snapshotting } else { MoveStage::Receiving };
    let stage = late.into_iter().find(|stage| stage.name() == state).unwrap_or(early);
    let slot = |range: &JsValue, end| Slot::new(number(range, end).try_into().ok()?);
    let range = |range: JsValue| slot(&range, "first").zip(slot(&range, "last"));
    MoveView {
        with: text_of(job, "with").parse().ok(),
        is_export,
        slots: each(job, "slots").filter_map(range).collect(),
        stage,
        pauses: is_export && matches!(stage, MoveStage::Paused | MoveStage::Granted),
    }
}

fn news(piece: &JsValue) -> ClusterEvent {
    ClusterEvent {
        at_ms: number(piece, "at_ms"),
        what: text_of(piece, "what"),
        who: text_of(piece, "who"),
        of: text_of(piece, "of"),
        by: each(piece, "by").filter_map(|id| id.as_string()).collect(),
        n: number(piece, "n"),
    }
}

fn of(value: &JsValue, name: &str) -> JsValue {
    Reflect::get(value, &name.into()).unwrap_or_default()
}

fn text_of(value: &JsValue, name: &str) -> String {
    of(value, name).as_string().unwrap_or_default()
}

fn number(value: &JsValue, name: &str) -> u64 {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "times and counts")]
    let number = of(value, name).as_f64().unwrap_or(0.0) as u64;
    number
}

fn each(value: &JsValue, name: &str) -> impl Iterator<Item = JsValue> {
    Array::from(&of(value, name)).into_iter()
}
