//! Tests the page attached to a live `redis-server` cluster, comparing it with `CLUSTER NODES`
//! through a failover and a rejoin.

use std::time::Duration;

use slotscope_tests::{
    attach::Attached,
    browser::{self, DESKTOP, Page, id, with},
    cluster::{Cluster, nodes},
    ports,
    server::ServerKind,
};

use super::{Lab, open};

const FAILOVER_TIMEOUT: Duration = Duration::from_secs(30);

/// Waits until the stage matches the roles, slots and epochs that a running node reports.
async fn wait_for_matching_stage(page: &Page, cluster: &mut Cluster) {
    let observer = cluster.running().next().unwrap();
    for line in nodes(observer) {
        let port = line.port.to_string();
        let role = match (line.has_flag("master"), line.slots.is_empty()) {
            (true, false) => "master",
            (true, true) => "empty",
            (false, _) => "replica",
        };
        let up = if line.has_flag("fail") { "false" } else { "true" };
        let node = [("data-node", port.as_str()), ("data-role", role), ("data-up", up)];
        page.wait_for_within(&with("node", &node), FAILOVER_TIMEOUT).await;
        for slots in line.slots.iter().filter(|_| !line.has_flag("fail")) {
            let (from, to) = slots.split_once('-').unwrap();
            let epoch = line.epoch.to_string();
            let segment = [
                ("data-from", from),
                ("data-to", to),
                ("data-owner", port.as_str()),
                ("data-epoch", epoch.as_str()),
            ];
            page.wait_for_within(&with("segment", &segment), FAILOVER_TIMEOUT).await;
        }
    }
}

#[test]
fn a_live_cluster_is_followed_through_a_failover() {
    let (mut cluster, _) = Cluster::create(ServerKind::Redis, 1000);
    let victim = cluster.servers[0].port;
    let port = ports::free();
    let mut attached = Attached::start_with(cluster.servers[1].port, port, &[]);
    let (observer, name) = (cluster.servers[1].port, victim.to_string());
    let url = format!("http://127.0.0.1:{port}/?lang=en&motion=reduced#/attach");
    browser::drive("attach", &DESKTOP, |page| async move {
        let event = |what: &str| with("live-news", &[("data-what", what), ("data-node", &name)]);
        open(&page, &url, "en").await;
        page.wait_for(&with("attach", &[("data-state", "here")])).await;
        wait_for_matching_stage(&page, &mut cluster).await;
        page.wait_for_within(&with("cluster-state", &[("data-state", "up")]), FAILOVER_TIMEOUT)
            .await;
        page.save_screenshot("attach-whole").await;

        cluster.server(victim).kill();
        page.wait_for_within(&event("silent"), FAILOVER_TIMEOUT).await;
        page.wait_for_within(&event("failed"), FAILOVER_TIMEOUT).await;
        page.wait_for_within(&with("live-news", &[("data-what", "took")]), FAILOVER_TIMEOUT).await;
        wait_for_matching_stage(&page, &mut cluster).await;
        page.wait_for_within(
            &with("cluster-state", &[("data-state", "degraded")]),
            FAILOVER_TIMEOUT,
        )
        .await;
        page.save_screenshot("attach-failover").await;
        // The card shows the dead node's last reply, marked as stale.
        page.click(&with("node", &[("data-node", &name)])).await;
        page.wait_for(&with("live-card", &[("data-answers", "false")])).await;
        page.save_screenshot("attach-card").await;

        cluster.server(victim).restart();
        page.wait_for_within(&with("live-card", &[("data-answers", "true")]), FAILOVER_TIMEOUT)
            .await;
        wait_for_matching_stage(&page, &mut cluster).await;
        page.key("Escape").await;
        page.wait_for(&event("follows")).await;

        // When the attach process exits, the page keeps the last state and marks it as stale.
        attached.process.kill();
        page.wait_for(&with("attach", &[("data-state", "lost")])).await;
        page.save_screenshot("attach-lost").await;
        let _attached = Attached::start_with(observer, port, &[]);
        page.wait_for(&with("attach", &[("data-state", "here")])).await;
        // Copy the cluster into the lab.
        page.click(&id("attach-copy")).await;
        page.wait_for(&with("app", &[("data-route", "lab"), ("data-covered", "16384")])).await;
        page.wait_for(&with("node", &[("data-node", &name), ("data-role", "replica")])).await;
    });
}

#[test]
fn shows_the_attach_command_without_a_cluster() {
    let lab = Lab::start();
    let url = lab.url("zh", "attach");
    browser::drive("attach-none", &DESKTOP, |page| async move {
        open(&page, &url, "zh").await;
        page.wait_for(&id("attach-command")).await;
        page.save_screenshot("attach-none").await;
    });
}
