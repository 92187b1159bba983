//! The words for a [`Problem`], and the button that removes it.

use slotscope_core::sim::HostIdx;
use slotscope_tutorial::drill::Messages;
use yew::prelude::*;

use crate::{
    model::{LabMsg, Msg, Problem, QuickAction, Route},
    t,
    view::ViewContext,
};

/// One sentence. Those that can appear on a button are short.
pub(super) fn describe(cx: ViewContext<'_>, problem: &Problem) -> String {
    let w = cx.messages;
    let about = |id: &str, host| t!(w, id, port = cx.run.picture.port(host).to_string());
    match *problem {
        Problem::Down(host) => about("problem-down", host),
        Problem::Frozen(host) => about("problem-frozen", host),
        Problem::Running(host) => about("problem-running", host),
        Problem::Exited(host) => about("problem-exited", host),
        Problem::NotJoined(host) => about("problem-not-joined", host),
        Problem::OwnsSlots(host) => about("problem-owns-slots", host),
        Problem::NotPromoted(host) => about("problem-not-promoted", host),
        Problem::Busy => t!(w, "problem-busy"),
        Problem::OpenSlots => t!(w, "problem-open-slots"),
        Problem::SplitBrain => t!(w, "problem-split-brain"),
        Problem::NoCluster => t!(w, "problem-no-cluster"),
        Problem::NotClusterMode => t!(w, "problem-not-cluster-mode"),
        Problem::TooFewServers => t!(w, "problem-too-few"),
        Problem::NoReplica => t!(w, "problem-no-replica"),
        Problem::NoFault => t!(w, "problem-no-fault"),
        Problem::NoApp => t!(w, "problem-no-app"),
        Problem::TooManyApps => t!(w, "problem-too-many-apps"),
        Problem::NoServer => t!(w, "problem-no-server"),
        Problem::SameServer => t!(w, "problem-same-server"),
        Problem::PortTaken => t!(w, "problem-port-taken"),
        Problem::OutOfRange(min, max) => {
            t!(w, "problem-range", min = min.to_string(), max = max.to_string())
        }
        Problem::Invalid(ref error) => Messages(cx.page.settings.lang).operation_error(error),
        Problem::Refused(ref event) => {
            Messages(cx.page.settings.lang).refusal(event).unwrap_or_default()
        }
        Problem::Unreadable => t!(w, "problem-unreadable"),
        Problem::NoReply => t!(w, "problem-no-reply"),
        Problem::Interrupted => t!(w, "problem-interrupted"),
        Problem::Rejected(_) => t!(w, "problem-rejected"),
        Problem::ManagerFailed(_) => t!(w, "problem-manager"),
    }
}

/// Renders the way out of a problem, if a button can provide one.
pub(super) fn remedy(cx: ViewContext<'_>, problem: &Problem) -> Option<Html> {
    let (action, host) = cx.run.remedy(problem)?;
    let procedure = Route::Repairs { id: Some("close-slot".into()) };
    Some(html! {
        <>
            { remedy_button(cx, action, host) }
            if action == QuickAction::Fix {
                <a href={cx.links.route(&procedure)} target="_blank">{ t!(cx.messages, "problem-check-first") }</a>
            }
        </>
    })
}

pub(super) fn remedy_button(
    cx: ViewContext<'_>,
    action: QuickAction,
    host: Option<HostIdx>,
) -> Html {
    let node = host.and_then(|host| cx.run.scene.node(host));
    let port = node.map(|node| node.port.to_string()).unwrap_or_default();
    let text = if action == QuickAction::Restart {
        t!(cx.messages, "restart", port = port)
    } else if action == QuickAction::Join {
        t!(cx.messages, "problem-join", port = port)
    } else {
        cx.messages.format(&format!("action-{}", action.id(node)), &[])
    };
    let onclick = cx.on(Msg::Lab(LabMsg::Remedy(action, host)));
    html! { <button type="button" class="site-button" data-testid="remedy" {onclick}>{ text }</button> }
}
