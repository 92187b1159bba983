//! Keyboard shortcuts. Each has an equivalent button. Text fields and lists keep their own keys.

use yew::KeyboardEvent;

use crate::{
    model::{
        ClockMsg, ConsoleMsg, LabMsg, LessonMsg, Msg, Overlay, Page, QuickAction, Route, Section,
        Tab,
    },
    platform,
    source::picture,
};

/// Returns the message that a key triggers in the current state, if any.
pub(super) fn shortcut_message(event: &KeyboardEvent, page: &Page) -> Option<Msg> {
    let is_drill = matches!(page.route, Route::Drills { .. });
    // In a drill, arrow keys scroll the page unless a node has the focus.
    if is_drill && platform::attribute_at(event, "data-node").is_none() {
        return None;
    }
    // The stage is read-only in a drill and for an attached cluster.
    let is_read_only = is_drill || page.route == Route::Attach;
    if event.ctrl_key() || event.meta_key() {
        if is_read_only {
            return None;
        }
        return (event.key() == "z").then_some(Msg::QuickAction(QuickAction::Undo));
    }
    if event.alt_key() {
        return None;
    }
    let key = event.key();
    let is_free_play = page.route.shows_all() || page.lesson.is_free();
    if page.overlay == Some(Overlay::Blank) {
        return Some(Msg::SetOverlay(None));
    }
    if key == "Escape" && page.overlay.is_some() {
        return Some(Msg::Dismiss);
    }
    if !is_free_play {
        // A guided lesson only has shortcuts for paging, as sent by a clicker.
        return Some(Msg::Lesson(match key.as_str() {
            "ArrowLeft" | "PageUp" => LessonMsg::Back,
            "ArrowRight" | "PageDown" if page.lesson.is_reviewing() => LessonMsg::Forward,
            _ => return None,
        }));
    }
    let read_only_keys = ["ArrowUp", "ArrowDown", "e", "E", "Escape"];
    if is_read_only && !read_only_keys.contains(&&*key) && key.parse::<u8>().is_err() {
        return None;
    }
    if page.is_lab_projected() {
        match key.as_str() {
            "PageDown" | "ArrowRight" | "." => return Some(Msg::Clock(ClockMsg::ClickerForward)),
            "PageUp" | "ArrowLeft" | "," => return Some(Msg::Clock(ClockMsg::ClickerBack)),
            "b" | "B" => return Some(Msg::SetOverlay(Some(Overlay::Blank))),
            _ => {}
        }
    }
    let selected = page.run.selected.map_or(0, |h| usize::from(h.0));
    let count = page.run.picture.hosts.len().max(1);
    Some(match key.as_str() {
        " " => Msg::Clock(ClockMsg::TogglePlay),
        "ArrowRight" => Msg::Clock(ClockMsg::Step),
        "ArrowLeft" => Msg::Clock(ClockMsg::StepBack),
        "." => Msg::Clock(ClockMsg::Next),
        "," => Msg::Clock(ClockMsg::Previous),
        "[" => Msg::Clock(ClockMsg::ShiftSpeed { up: false }),
        "]" => Msg::Clock(ClockMsg::ShiftSpeed { up: true }),
        "Home" => Msg::Clock(ClockMsg::ToStart),
        "End" => Msg::Clock(ClockMsg::ToEnd),
        "ArrowDown" => Msg::NodeFocused(picture::host((selected + 1) % count)),
        "ArrowUp" => Msg::NodeFocused(picture::host((selected + count - 1) % count)),
        "Enter" => Msg::Lab(LabMsg::ToggleSection(Section::Knowledge)),
        "e" => Msg::NextObserver { reset: false },
        "E" => Msg::NextObserver { reset: true },
        "w" | "W" => Msg::WhyPressed,
        "/" => Msg::Console(ConsoleMsg::Open),
        "m" | "M" => Msg::SelectTab(Tab::Matrix),
        "k" | "K" => Msg::QuickAction(QuickAction::Kill),
        "r" | "R" => Msg::QuickAction(QuickAction::Restart),
        "z" | "Z" => Msg::QuickAction(QuickAction::Freeze),
        "p" | "P" => Msg::QuickAction(QuickAction::Partition),
        "x" | "X" => Msg::QuickAction(QuickAction::Link),
        "t" | "T" => Msg::ToggleLanes,
        "+" | "=" => Msg::Clock(ClockMsg::Zoom { closer: true }),
        "-" => Msg::Clock(ClockMsg::Zoom { closer: false }),
        "PageDown" => Msg::Clock(ClockMsg::Next),
        "PageUp" => Msg::Clock(ClockMsg::Previous),
        "s" | "S" => Msg::Share,
        "?" => Msg::SetOverlay(Some(Overlay::Shortcuts)),
        "Escape" => Msg::Dismiss,
        digit => {
            let n: usize = digit.parse().ok().filter(|n| (1..=9).contains(n))?;
            Msg::NodeFocused(page.run.nth_node(n - 1)?)
        }
    })
}
