//! Tests the page attached to a live `redis-server` cluster, comparing it with `CLUSTER NODES`
//! through a failover and a rejoin.

use std::time::Duration;

use slotscope_tests::{
    attach::Attached,
    browser::{self, DESK, Page, id, with},
    cluster::{Cluster, nodes},
    ports,
    server::ServerKind,
};

use super::{Lab, open};

const STORY: Duration = Duration::from_secs(30);

/// Waits until the stage matches the roles, slots and epochs that a running node reports.
async fn shows(page: &Page, cluster: &mut Cluster) {
    let observer = cluster.running().next().unwrap();
    for line in nodes(observer) {
        let port = line.port.to_string();
        let role = match (line.is("master"), line.slots.is_empty()) {
            (true, false) => "master",
            (true, true) => "empty",
            (false, _) => "replica",
        };
        let up = if line.is("fail") { "false" } else { "true" };
        let node = [("data-node", port.as_str()), ("data-role", role), ("data-up", up)];
        page.await_within(&with("node", &node), STORY).await;
        for slots in line.slots.iter().filter(|_| !line.is("fail")) {
            let (from, to) = slots.split_once('-').unwrap();
            let epoch = line.epoch.to_string();
            let segment = [
                ("data-from", from),
                ("data-to", to),
                ("data-owner", port.as_str()),
                ("data-epoch", epoch.as_str()),
            ];
            page.await_within(&with("segment", &segment), STORY).await;
        }
    }
}

#[test]
fn a_live_cluster_is_followed_through_a_failover() {
    let (mut cluster, _) = Cluster::create(ServerKind::Redis, 1000);
    let victim = cluster.servers[0].port;
    let port = ports::free();
    let mut attached = Attached::with(cluster.servers[1].port, port, &[]);
    let (observer, name) = (cluster.servers[1].port, victim.to_string());
    let url = format!("http://127.0.0.1:{port}/?lang=en&motion=reduced#/attach");
    browser::drive("attach", &DESK, |page| async move {
        let event = |what: &str| with("live-news", &[("data-what", what), ("data-node", &name)]);
        open(&page, &url, "en").await;
        page.await_there(&with("attach", &[("data-state", "here")])).await;
        shows(&page, &mut cluster).await;
        page.await_within(&with("cluster-state", &[("data-state", "up")]), STORY).await;
        page.keep_picture("attach-whole").await;

        cluster.at(victim).kill();
        page.await_within(&event("silent"), STORY).await;
        page.await_within(&event("failed"), STORY).await;
        page.await_within(&with("live-news", &[("data-what", "took")]), STORY).await;
        shows(&page, &mut cluster).await;
        page.await_within(&with("cluster-state", &[("data-state", "degraded")]), STORY).await;
        page.keep_picture("attach-failover").await;
        // The card shows the dead node's last reply, marked as stale.
        page.click(&with("node", &[("data-node", &name)])).await;
        page.await_there(&with("live-card", &[("data-answers", "false")])).await;
        page.keep_picture("attach-card").await;

        cluster.at(victim).restart();
        page.await_within(&with("live-card", &[("data-answers", "true")]), STORY).await;
        shows(&page, &mut cluster).await;
        page.key("Escape").await;
        page.await_there(&event("follows")).await;

        // When the attach process exits, the page keeps the last state and marks it as stale.
        attached.process.kill();
        page.await_there(&with("attach", &[("data-state", "lost")])).await;
        page.keep_picture("attach-lost").await;
        let _attached = Attached::with(observer, port, &[]);
        page.await_there(&with("attach", &[("data-state", "here")])).await;
        // Copy the cluster into the lab.
        page.click(&id("attach-copy")).await;
        page.await_there(&with("app", &[("data-route", "lab"), ("data-covered", "16384")])).await;
        page.await_there(&with("node", &[("data-node", &name), ("data-role", "replica")])).await;
    });
}

#[test]
fn shows_the_attach_command_without_a_cluster() {
    let lab = Lab::start();
    let url = lab.url("zh", "attach");
    browser::drive("attach-none", &DESK, |page| async move {
        open(&page, &url, "zh").await;
        page.await_there(&id("attach-command")).await;
        page.keep_picture("attach-none").await;
    });
}
