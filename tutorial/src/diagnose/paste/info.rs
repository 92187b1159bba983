//! Parses and diagnoses `CLUSTER INFO` and `INFO`.
//!
//! Both are lines of `field:value`, and people often paste only a few of them. A repeated field
//! starts a new output.

use std::collections::BTreeMap;

use slotscope_core::slot::SLOTS;

use super::{
    rules::Finding,
    scanner::{LineLocation, sanitize},
};
use crate::diagnose::logs::QuotedLine;

const CLUSTER_FIELDS: [&str; 9] = [
    "cluster_state",
    "cluster_slots_assigned",
    "cluster_slots_pfail",
    "cluster_slots_fail",
    "cluster_known_nodes",
    "cluster_size",
    "cluster_nodes_pfail",
    "cluster_nodes_fail",
    "cluster_slots_ok",
];
const SERVER_FIELDS: [&str; 13] = [
    "loading",
    "rdb_last_bgsave_status",
    "aof_last_write_status",
    "role",
    "master_host",
    "master_port",
    "master_link_status",
    "master_sync_in_progress",
    "master_link_down_since_seconds",
    "connected_slaves",
    "min_slaves_good_slaves",
    "cluster_enabled",
    "redis_version",
];
/// A replica acknowledges once a second, so a longer lag means that something is delaying it.
const LAG_MAX_S: u64 = 10;

/// Collects the outputs of one file, and keeps only their findings.
#[derive(Debug, Default)]
pub(super) struct InfoParser {
    cluster: Output,
    server: Output,
    findings: Vec<Finding>,
}

#[derive(Debug, Default)]
struct Output {
    fields: BTreeMap<&'static str, (String, QuotedLine)>,
    seen_by: String,
}

impl InfoParser {
    /// Reads a cleaned line.
    pub fn line(&mut self, line: &str, location: LineLocation<'_>) {
        let unquoted =
            line.replace("\\r", " ").replace("\\n", " ").replace(['"', '\'', '`', '{', '}'], "");
        let mut words = unquoted.split(' ').peekable();
        while let Some(word) = words.next() {
            let Some((name, value)) = word.split_once(':') else { continue };
            // Client libraries print a map: `'cluster_state': 'ok',`.
            let value = if value.is_empty() { words.peek().copied().unwrap_or("") } else { value };
            self.field(name, value.trim_end_matches(','), location);
        }
    }

    pub fn has_any(&self) -> bool {
        !self.findings.is_empty()
            || self.cluster.text("cluster_state").is_some()
            || self.server.text("connected_slaves").is_some()
    }

    pub fn finish(mut self) -> Vec<Finding> {
        self.end_cluster_info();
        self.end_info();
        self.findings
    }

    fn field(&mut self, name: &str, value: &str, location: LineLocation<'_>) {
        let (output, field) = if let Some(field) = CLUSTER_FIELDS.iter().find(|it| **it == name) {
            if self.cluster.fields.contains_key(field) {
                self.end_cluster_info();
            }
            (&mut self.cluster, *field)
        } else if let Some(field) = SERVER_FIELDS.iter().find(|it| **it == name) {
            if self.server.fields.contains_key(field) {
                self.end_info();
            }
            (&mut self.server, *field)
        } else if let Some(field) = replica_field(name, value) {
            (&mut self.server, field)
        } else {
            return;
        };
        if output.fields.is_empty() {
            location.server.clone_into(&mut output.seen_by);
        }
        output
            .fields
            .insert(field, (sanitize(value, 80), location.proof(&format!("{name}:{value}"))));
    }

    fn end_cluster_info(&mut self) {
        let found = std::mem::take(&mut self.cluster).cluster_finding();
        self.keep(found);
    }

    fn end_info(&mut self) {
        let found = std::mem::take(&mut self.server).server_findings();
        self.keep(found);
    }

    /// One finding of a kind is enough, however many outputs there are.
    fn keep(&mut self, found: impl IntoIterator<Item = Finding>) {
        for finding in found {
            if !self.findings.iter().any(|known| known.rule.id == finding.rule.id) {
                self.findings.push(finding);
            }
        }
    }
}

/// Classifies a master's line about a replica:
/// `slave0:ip=10.0.0.4,port=6379,state=online,offset=7,lag=0`.
fn replica_field(name: &str, value: &str) -> Option<&'static str> {
    name.strip_prefix("slave")?.parse::<u32>().ok()?;
    let part = |key: &str| value.split(',').find_map(|pair| pair.strip_prefix(key));
    let lag = part("lag=").and_then(|lag| lag.parse::<u64>().ok()).unwrap_or(0);
    Some(match part("state=")? {
        "online" if lag > LAG_MAX_S => "lagging replica",
        "online" => "online replica",
        _ => "syncing replica",
    })
}

impl Output {
    fn text(&self, field: &str) -> Option<&str> {
        self.fields.get(field).map(|(value, _)| value.as_str())
    }

    fn number(&self, field: &str) -> Option<u32> {
        self.text(field)?.parse().ok()
    }

    /// A finding that quotes these fields, as far as they are present.
    fn finding(&self, id: &str, fields: &[&str]) -> Finding {
        let quoted = fields.iter().filter_map(|field| self.fields.get(field));
        let proof = quoted.map(|(_, proof)| proof.clone()).collect();
        Finding { proof, seen_by: self.seen_by.clone(), ..Finding::new(id) }
    }

    fn cluster_finding(&self) -> Option<Finding> {
        let state = self.text("cluster_state").filter(|state| matches!(*state, "ok" | "fail"))?;
        let count = |field| self.number(field).unwrap_or(0);
        let about = |id, field, n: u32| self.finding(id, &["cluster_state", field]).with("n", &n);
        let (failed, suspected) = (count("cluster_slots_fail"), count("cluster_slots_pfail"));
        let silent = failed.saturating_add(suspected);
        let marked = count("cluster_nodes_fail").saturating_add(count("cluster_nodes_pfail"));
        let all = u32::from(SLOTS);
        Some(match self.number("cluster_slots_assigned") {
            Some(0) => {
                let id =
                    if count("cluster_known_nodes") > 1 { "nodes.no-slots" } else { "nodes.alone" };
                self.finding(id, &["cluster_slots_assigned", "cluster_known_nodes"])
            }
            _ if state == "fail" && suspected > 0 => {
                let fields = ["cluster_state", "cluster_slots_pfail", "cluster_slots_fail"];
                self.finding("info.no-majority", &fields).with("n", &silent)
            }
            _ if failed > 0 => about("info.failed", "cluster_slots_fail", failed),
            Some(assigned) if assigned < all => {
                about("info.unowned", "cluster_slots_assigned", all - assigned)
            }
            _ if suspected > 0 => about("info.suspected", "cluster_slots_pfail", suspected),
            _ if state == "fail" => about("info.fail", "cluster_slots_ok", 0),
            _ if marked > 0 => {
                let fields = ["cluster_nodes_fail", "cluster_nodes_pfail"];
                self.finding("info.nodes-failed", &fields).with("n", &marked)
            }
            Some(_)
                if count("cluster_size") > 0
                    && count("cluster_known_nodes") > 0
                    && count("cluster_known_nodes") / 2 < count("cluster_size") =>
            {
                self.finding("info.few-replicas", &["cluster_known_nodes", "cluster_size"])
            }
            Some(_) => about("info.ok", "cluster_slots_ok", 0),
            None => about("info.only-ok", "cluster_slots_ok", 0),
        })
    }

    fn server_findings(&self) -> Vec<Finding> {
        let is_info = ["master_link_status", "connected_slaves", "redis_version"];
        if !is_info.iter().any(|field| self.fields.contains_key(field)) {
            return Vec::new();
        }
        let is = |field, value| self.text(field) == Some(value);
        let mut findings = Vec::new();
        if is("loading", "1") {
            findings.push(self.finding("server.loading", &["loading"]));
        }
        let saves = ["rdb_last_bgsave_status", "aof_last_write_status"];
        if saves.iter().any(|field| is(field, "err")) {
            findings.push(self.finding("server.cannot-save", &saves));
        }
        let has = |field| self.fields.contains_key(field);
        let link =
            ["master_host", "master_port", "master_link_status", "master_link_down_since_seconds"];
        let is_standalone = is("cluster_enabled", "0");
        findings.push(if is("master_link_status", "down") {
            if is("master_sync_in_progress", "1") {
                self.finding("replica.syncing", &["master_link_status", "master_sync_in_progress"])
            } else if is("master_link_down_since_seconds", "-1") {
                self.finding("replica.never-linked", &link)
            } else {
                self.finding("replica.link-down", &link)
            }
        } else if is("master_link_status", "up") {
            self.finding("replica.linked", &link)
        } else if is("min_slaves_good_slaves", "0") {
            self.finding("master.no-good-replica", &["connected_slaves", "min_slaves_good_slaves"])
        } else if has("syncing replica") {
            self.finding("master.replica-syncing", &["syncing replica"])
        } else if has("lagging replica") {
            self.finding("master.replica-lags", &["lagging replica"])
        } else if is_standalone {
            self.finding("server.standalone", &["cluster_enabled", "connected_slaves"])
        } else if is("connected_slaves", "0") && is("role", "master") {
            self.finding("master.no-replica", &["role", "connected_slaves"])
        } else if is("role", "master") && has("connected_slaves") {
            self.finding("master.linked", &["role", "connected_slaves"])
        } else {
            self.finding("server.no-replication", &[])
        });
        findings
    }
}
