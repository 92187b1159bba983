//! Polls `slotscope attach`, which serves the state of a live cluster beside this page.

use gloo_net::http::Request;
use js_sys::{Array, JSON, Reflect};
use slotscope_core::{
    client::remote_snapshot::RemoteSnapshot,
    node::{MoveStage, MoveView},
    slot::Slot,
};
use wasm_bindgen::JsValue;

use crate::source::report::{ClusterEvent, NodeReport, Report};

/// Waits for a report that is newer than `since`; `None` if the server has no reports.
pub async fn poll_live_cluster(since: u64) -> Option<Report> {
    // `gloo-net` appends `&` to a query that is already in the URL, which the server cannot parse.
    let url = super::html_attribute("data-root")? + "attach.json";
    let request = Request::get(&url).query([("since", since.to_string())]);
    let response = request.send().await.ok()?;
    let text = response.text().await.ok().filter(|_| response.ok())?;
    // Some web servers answer every address with a page.
    let json = JSON::parse(&text).ok()?;
    Some(Report {
        turn: number(&json, "turn"),
        now_ms: number(&json, "now_ms"),
        through: string(&json, "through"),
        state: string(&json, "state"),
        status: array(&json, "status")
            .map(|entry| (string(&entry, "lang"), string(&entry, "text")))
            .collect(),
        nodes: array(&json, "nodes").map(|node| parse_node(&node)).collect(),
        news: array(&json, "news").map(|event| parse_event(&event)).collect(),
    })
}

fn parse_node(node: &JsValue) -> NodeReport {
    NodeReport {
        id: string(node, "id"),
        answers: field(node, "answers").is_truthy(),
        silence: string(node, "silence"),
        at_ms: number(node, "at_ms"),
        told: RemoteSnapshot {
            nodes: string(node, "nodes"),
            info: string(node, "info"),
            replication: string(node, "replication"),
            time_ms: number(node, "time_ms"),
        },
        moves: array(node, "moves").map(|job| parse_migration(&job)).collect(),
    }
}

/// The stage shows all states before the pause as one.
fn parse_migration(job: &JsValue) -> MoveView {
    let (is_export, state) = (field(job, "is_export").is_truthy(), string(job, "state"));
    let late = [MoveStage::Paused, MoveStage::Granted, MoveStage::CleaningUp];
    let early = if is_export { MoveStage::Snapshotting } else { MoveStage::Receiving };
    let stage = late.into_iter().find(|stage| stage.name() == state).unwrap_or(early);
    let slot = |range: &JsValue, end| Slot::new(number(range, end).try_into().ok()?);
    let range = |range: JsValue| slot(&range, "first").zip(slot(&range, "last"));
    MoveView {
        with: string(job, "with").parse().ok(),
        is_export,
        slots: array(job, "slots").filter_map(range).collect(),
        stage,
        pauses: is_export && matches!(stage, MoveStage::Paused | MoveStage::Granted),
    }
}

fn parse_event(event: &JsValue) -> ClusterEvent {
    ClusterEvent {
        at_ms: number(event, "at_ms"),
        what: string(event, "what"),
        who: string(event, "who"),
        of: string(event, "of"),
        by: array(event, "by").filter_map(|id| id.as_string()).collect(),
        n: number(event, "n"),
    }
}

fn field(value: &JsValue, name: &str) -> JsValue {
    Reflect::get(value, &name.into()).unwrap_or_default()
}

fn string(value: &JsValue, name: &str) -> String {
    field(value, name).as_string().unwrap_or_default()
}

fn number(value: &JsValue, name: &str) -> u64 {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "times and counts")]
    let number = field(value, name).as_f64().unwrap_or(0.0) as u64;
    number
}

fn array(value: &JsValue, name: &str) -> impl Iterator<Item = JsValue> {
    Array::from(&field(value, name)).into_iter()
}
