//! Typing a lesson's task, following its link into the Lab and back, and moving progress to another
//! browser.

use slotscope_tests::browser::{self, DESKTOP, id, with};

use super::{Lab, go, lab_actions::press, open, reload};

#[test]
fn a_task_is_typed_the_lab_is_visited_and_progress_is_transferred() {
    let lab = Lab::start();
    let task = lab.url("en", "learn/05?at=turn");
    browser::drive_with_downloads("onward", &DESKTOP, |page| async move {
        open(&page, &task, "en").await;
        let line = "redis-cli --cluster reshard 127.0.0.1:7000 --cluster-slots 867 --cluster-yes \
                    --cluster-from $(redis-cli -p 7000 CLUSTER MYID) \
                    --cluster-to $(redis-cli -p 7002 CLUSTER MYID) | tail -1; sleep 3";
        page.enter(&id("terminal-line"), line).await;
        page.wait_for(&with("check", &[("data-met", "true")])).await;
        assert!(page.text(&id("terminal")).await.unwrap().contains("Moving slot 866"));

        go(&page, "#/learn/05?at=end").await;
        page.click(&with("lesson-door", &[("data-to", "lab")])).await;
        page.wait_for(&with("errand", &[("data-done", "false")])).await;
        page.click(&id("panel-close")).await;
        page.wait_for(&id("menu-cluster")).await;
        assert_eq!(page.count(".lab-menus .lab-menu").await, 1);
        page.click(&id("all-tools")).await;
        press(&page, "settings", "set-timeout").await;
        page.wait_for(&with("form", &[("data-asks", "setting")])).await;
        let form = page.text(&id("form")).await.unwrap();
        assert!(form.contains("cluster-node-timeout") && form.contains("15000"), "{form}");
        page.click(&format!("{} a", id("errand"))).await;
        page.wait_for(&with("lesson", &[("data-screen", "end")])).await;

        go(&page, "#/learn").await;
        page.click(&id("luggage-file")).await;
        let exported = String::from_utf8(page.download("progress.slotscope").await).unwrap();
        // Reload first, so that the page does not save its progress again after the storage is
        // cleared.
        reload(&page).await;
        page.run("localStorage.clear()", vec![]).await;
        reload(&page).await;
        let new = with("map-lesson", &[("data-lesson", "05"), ("data-status", "new")]);
        page.wait_for(&new).await;
        go(&page, &format!("#/learn?progress={}", &exported[..exported.len() - 9])).await;
        page.wait_for(&with("notice", &[("data-kind", "luggage-damaged")])).await;
        go(&page, &format!("#/learn?progress={exported}")).await;
        page.wait_for(&with("notice", &[("data-kind", "luggage-added")])).await;
        let five = with("map-lesson", &[("data-lesson", "05")]);
        page.wait_for(&format!("{five}:not([data-status=new])")).await;
    });
}
