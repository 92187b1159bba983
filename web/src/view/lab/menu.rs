//! Drop-down menus. The model knows which one is open, so a closed menu costs only its button.

use yew::prelude::*;

use super::{TICK, line_icon, panel};
use crate::{
    model::{LabMsg, Menu, Msg},
    platform,
    view::{ViewContext, app::Event, icon::Icon},
};

/// Renders a menu's button and, while it is open, its entries or the panel of the chosen action.
pub(in crate::view) fn menu(
    cx: ViewContext<'_>,
    menu: Menu,
    label: String,
    entries: impl FnOnce() -> Html,
) -> Html {
    let is_open = cx.page.lab.menu == Some(menu);
    let body = is_open.then(|| {
        let panel = cx.page.lab.is_panel_in_menu.then(|| panel::panel(cx)).flatten();
        html! { <div class="lab-menu-body">{ panel.unwrap_or_else(entries) }</div> }
    });
    html! {
        <div class="lab-menu" data-menu={menu.id()} onkeydown={is_open.then(|| dismiss_on_escape(cx))}>
            <button
                class="lab-menu-button"
                id={menu.id()}
                data-testid={menu.id()}
                data-version={(menu == Menu::Version).then(|| cx.run.version().name())}
                aria-expanded={is_open.to_string()}
                onclick={cx.on(Msg::Lab(LabMsg::ToggleMenu(menu)))}
            ><span>{ label }</span>{ Icon::Expand.view() }</button>
            { for body }
        </div>
    }
}

/// Renders an entry whose test id is also the id of its message.
pub(in crate::view) fn entry(cx: ViewContext<'_>, id: &'static str, msg: Msg) -> Html {
    html! { <button class="lab-entry" data-testid={id} onclick={cx.on(msg)}>{ cx.messages.format(id, &[]) }</button> }
}

/// The mark of the chosen entry.
pub(in crate::view) fn tick(is_chosen: bool) -> Html {
    if is_chosen { line_icon(TICK) } else { Html::default() }
}

/// Handles Escape also in text fields and lists, where the page's shortcuts do not apply.
pub(super) fn dismiss_on_escape(cx: ViewContext<'_>) -> Callback<KeyboardEvent> {
    cx.link.batch_callback(|event: KeyboardEvent| {
        (event.key() == "Escape").then(|| {
            event.stop_propagation();
            Event::Page(Msg::Dismiss)
        })
    })
}

/// The page's click handler while a menu is open.
pub(in crate::view) fn close_on_click_outside(cx: ViewContext<'_>) -> Option<Callback<MouseEvent>> {
    cx.page.lab.menu?;
    Some(cx.link.batch_callback(|event: MouseEvent| {
        let is_outside = platform::attribute_at(&event, "data-menu").is_none();
        is_outside.then_some(Event::Page(Msg::Lab(LabMsg::LeaveMenu)))
    }))
}
