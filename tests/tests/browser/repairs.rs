//! Tests navigating to repair procedures and reading them.

use slotscope_tests::browser::{self, DESKTOP, id, with};

use super::{Lab, open};

#[test]
fn follows_links_from_the_list_and_between_procedures() {
    let lab = Lab::start();
    let (list, unknown) = (lab.url("en", "repairs"), lab.url("zh", "repairs/nothing"));
    browser::drive("repairs", &DESKTOP, |page| async move {
        open(&page, &list, "en").await;
        for (repair, expected) in [
            ("repair-replication", "Expect: <master-keys> >= <replica-keys>"),
            ("keep-last-copy", "redis-cli <replica> CLUSTER FAILOVER FORCE"),
        ] {
            page.click(&with("repair-link", &[("data-repair", repair)])).await;
            let screen = with("repair", &[("data-repair", repair)]);
            page.wait_for(&screen).await;
            assert!(page.text(&screen).await.unwrap().contains(expected));
        }

        open(&page, &unknown, "zh").await;
        let text = page.text(&id("repairs")).await.unwrap();
        assert!(
            text.contains("这个地址没有对应的修复步骤") && text.contains("强制故障转移"),
            "{text}"
        );
    });
}
