//! The menus above the stage.

use yew::prelude::*;

use super::{
    actions, form,
    menu::{entry, menu, tick},
};
use crate::{
    model::{
        ActionGroup, AppForm, ClockMsg, FormKind,
        LabAction::{self, Form, Quick},
        LabMsg, Menu, Msg, Overlay, QuickAction, SETTINGS,
    },
    platform, t,
    view::{ViewContext, app::Event, versions},
};

/// Renders the menus of actions, then those of the view and the version.
pub(super) fn toolbar(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let groups = ActionGroup::ALL
        .into_iter()
        .filter(|it| *it != ActionGroup::Server && cx.page.shows_group(*it));
    let menus = groups.map(|group| {
        let label = w.format(&format!("group-{}", group.id()), &[]);
        menu(cx, Menu::Actions(group), label, || action_entries(cx, group))
    });
    let view = match cx.run.scene.viewpoint {
        Some(host) => t!(w, "view-from", port = cx.run.picture.port(host).to_string()),
        None => t!(w, "view-all"),
    };
    html! {
        <div class="lab-toolbar">
            <div class="lab-menus">{ for menus }</div>
            <div class="lab-options">{ menu(cx, Menu::View, view, || view_entries(cx)) }{ versions::version_button(cx) }</div>
        </div>
    }
}

fn action_entries(cx: ViewContext<'_>, group: ActionGroup) -> Html {
    let list: &[LabAction] = match group {
        ActionGroup::Server => &[],
        ActionGroup::Cluster => &[
            Quick(if cx.run.scene.voters == 0 {
                QuickAction::Create
            } else {
                QuickAction::AddShard
            }),
            Form(FormKind::AddNode),
            Form(FormKind::RemoveNode),
            Form(FormKind::Reshard),
            Quick(QuickAction::Rebalance),
            Form(FormKind::Machine),
            Quick(QuickAction::RestartAll),
            Form(FormKind::Size),
        ],
        ActionGroup::Network => &[
            Quick(QuickAction::Partition),
            Quick(QuickAction::Link),
            Form(FormKind::OneWay),
            Form(FormKind::Latency),
            Form(FormKind::PacketLoss),
            Form(FormKind::Named(AppForm::LinkSpeed)),
            Quick(QuickAction::Heal),
        ],
        ActionGroup::Apps => &[
            Form(FormKind::Named(AppForm::Lock)),
            Form(FormKind::Named(AppForm::Reader)),
            Form(FormKind::Named(AppForm::Load)),
            Form(FormKind::Named(AppForm::Pipeline)),
            Form(FormKind::Named(AppForm::Subscriber)),
            Form(FormKind::Named(AppForm::Writer)),
            Form(FormKind::App),
            Quick(QuickAction::StopApp),
        ],
        ActionGroup::Settings => &[Form(FormKind::DisableRule)],
    };
    html! {
        <>
            if group == ActionGroup::Settings { { for (0..SETTINGS.len()).map(|at| setting_entry(cx, at)) }<hr /> }
            { for list.iter().map(|action| actions::entry(cx, *action, Some(Menu::Actions(group)))) }
        </>
    }
}

fn setting_entry(cx: ViewContext<'_>, at: usize) -> Html {
    let (directive, id) = (SETTINGS[at].0, form::SETTING_IDS[at].0);
    let press =
        LabMsg::Press(Form(FormKind::Setting(at)), Some(Menu::Actions(ActionGroup::Settings)));
    html! {
        <button class="lab-entry" data-testid={id} onclick={cx.on(Msg::Lab(press))}>
            <span>{ cx.messages.format(id, &[]) }<small>{ directive }</small></span>
            <b>{ form::with_unit(cx, directive, cx.run.setting(directive)) }</b>
        </button>
    }
}

fn view_entries(cx: ViewContext<'_>) -> Html {
    let (w, picture, observer) = (cx.messages, &cx.run.picture, cx.run.scene.viewpoint);
    let running = picture.present_hosts().filter(|host| picture.view(*host).is_some());
    let options = running.map(|host| {
        let port = picture.port(host).to_string();
        html! { <option value={port.clone()} selected={observer == Some(host)}>{ t!(w, "eyes-of", port = port) }</option> }
    });
    let onchange = cx.link.callback(|event: yew::Event| {
        Event::Page(Msg::SetObserver(platform::value_of(&event).parse().ok()))
    });
    let has_lanes = cx.page.settings.lanes;
    html! {
        <>
            <label class="lab-menu-title" for="lab-observer">{ t!(w, "view-picture") }</label>
            <select id="lab-observer" data-testid="eyes" {onchange}>
                <option value="" selected={observer.is_none()}>{ t!(w, "eyes-god") }</option>
                { for options }
            </select>
            <hr />
            <p class="lab-menu-title">{ t!(w, "timeline") }</p>
            { entry(cx, "step", Msg::Clock(ClockMsg::Step)) }
            { entry(cx, "step-back", Msg::Clock(ClockMsg::StepBack)) }
            { entry(cx, "zoom-in", Msg::Clock(ClockMsg::Zoom { closer: true })) }
            { entry(cx, "zoom-out", Msg::Clock(ClockMsg::Zoom { closer: false })) }
            if !cx.page.settings.narrow && cx.run.beside.is_none() {
                <button class="lab-entry" data-testid="lanes" aria-pressed={has_lanes.to_string()} onclick={cx.on(Msg::ToggleLanes)}>
                    { t!(w, "lanes") }{ tick(has_lanes) }
                </button>
            }
            if cx.page.has_lanes() { { entry(cx, "signs", Msg::SetOverlay(Some(Overlay::TimelineLegend))) } }
        </>
    }
}
