//! The page follows a live `redis-server` cluster through a failover and the old master's return.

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

/// Waits until the stage matches a node's view of roles, masters, slots and epochs.
async fn shows(page: &Page, cluster: &mut Cluster) {
    let witness = cluster.running().next().unwrap();
    for line in nodes(witness) {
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
            let piece = [
                ("data-from", from),
                ("data-to", to),
                ("data-owner", port.as_str()),
                ("data-epoch", epoch.as_str()),
            ];
            page.await_within(&with("segment", &piece), STORY).await;
        }
    }
}

#[test]
fn a_live_cluster_is_followed_through_a_failover() {
    let (mut cluster, _) = Cluster::create(ServerKind::Redis, 1000);
    let dies = cluster.servers[0].port;
    let port = ports::free();
    let mut attached = Attached::with(cluster.servers[1].port, port, &[]);
    let (witness, name) = (cluster.servers[1].port, dies.to_string());
    let url = format!("http://127.0.0.1:{port}/?lang=en&motion=reduced#/attach");
    browser::drive("attach", &DESK, |page| async move {
        let there = |what: &str| with("live-news", &[("data-what", what), ("data-node", &name)]);
        open(&page, &url, "en").await;
        page.await_there(&with("attach", &[("data-state", "here")])).await;
        shows(&page, &mut cluster).await;
        page.await_within(&with("cluster-state", &[("data-state", "up")]), STORY).await;
        page.keep_picture("attach-whole").await;

        cluster.at(dies).kill();
        page.await_within(&there("silent"), STORY).await;
        page.await_within(&there("failed"), STORY).await;
        page.await_within(&with("live-news", &[("data-what", "took")]), STORY).await;
        shows(&page, &mut cluster).await;
        page.await_within(&with("cluster-state", &[("data-state", "degraded")]), STORY).await;
        page.keep_picture("attach-failover").await;
        // The node's last report is still shown, marked as stale.
        page.click(&with("node", &[("data-node", &name)])).await;
        page.await_there(&with("live-card", &[("data-answers", "false")])).await;
        page.keep_picture("attach-card").await;

        cluster.at(dies).restart();
        page.await_within(&with("live-card", &[("data-answers", "true")]), STORY).await;
        shows(&page, &mut cluster).await;
        page.key("Escape").await;
        page.await_there(&there("follows")).await;

        // Without `slotscope attach`, the last state stays and is marked as such.
        attached.process.kill();
        page.await_there(&with("attach", &[("data-state", "lost")])).await;
        page.keep_picture("attach-lost").await;
        let _attached = Attached::with(witness, port, &[]);
        page.await_there(&with("attach", &[("data-state", "here")])).await;
        // The Lab gets a simulated copy of the cluster.
        page.click(&id("attach-copy")).await;
        page.await_there(&with("app", &[("data-route", "lab"), ("data-covered", "16384")])).await;
        page.await_there(&with("node", &[("data-node", &name), ("data-role", "replica")])).await;
    });
}

#[test]
fn without_a_cluster_the_command_is_there() {
    let lab = Lab::start();
    let url = lab.url("zh", "attach");
    browser::drive("attach-none", &DESK, |page| async move {
        open(&page, &url, "zh").await;
        page.await_there(&id("attach-command")).await;
        page.keep_picture("attach-none").await;
    });
}
