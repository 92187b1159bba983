//! Finding and reading a repair procedure.

use slotscope_tests::browser::{self, DESK, id, with};

use super::{Lab, open};

#[test]
fn the_list_leads_to_a_procedure_and_on_to_the_one_that_it_names() {
    let lab = Lab::start();
    let (list, unknown) = (lab.url("en", "repairs"), lab.url("zh", "repairs/nothing"));
    browser::drive("repairs", &DESK, |page| async move {
        open(&page, &list, "en").await;
        for (repair, shows) in [
            ("repair-replication", "Expect: <master-keys> >= <replica-keys>"),
            ("keep-last-copy", "redis-cli <replica> CLUSTER FAILOVER FORCE"),
        ] {
            page.click(&with("repair-link", &[("data-repair", repair)])).await;
            let screen = with("repair", &[("data-repair", repair)]);
            page.await_there(&screen).await;
            assert!(page.text(&screen).await.unwrap().contains(shows));
        }

        open(&page, &unknown, "zh").await;
        let text = page.text(&id("repairs")).await.unwrap();
        assert!(
            text.contains("这个地址没有对应的修复步骤") && text.contains("强制故障转移"),
            "{text}"
        );
    });
}
