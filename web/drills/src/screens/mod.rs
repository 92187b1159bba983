//! What is on the screen: `list`, `pasted_outage` (the form for one's own outage), `incident`, `debrief`; and what the
//! last two share: `terminal`, `strips`.

mod debrief;
mod incident;
mod list;
mod pasted_outage;
mod strips;
mod terminal;

pub(crate) use debrief::debrief;
pub(crate) use incident::Incident;
pub(crate) use list::drill_list;
pub(crate) use pasted_outage::outage_form;

use slotscope_annex::drills::{BUSY, HEAD, STAGE};
use slotscope_tutorial::drill::{Drill, Messages};

use crate::{
    runs,
    tree::{El, el},
};

/// With more servers than this the stage needs its whole height.
const FEW_SERVERS: usize = 6;

/// A number of a drill or a lesson as one says it: 8, not 08.
pub(crate) fn plain(number: &str) -> String {
    number.parse::<u8>().map_or_else(|_| number.into(), |n| n.to_string())
}

/// What every screen is in. Its id keeps the page from making one screen out of the elements of another.
fn root(face: &str, words: Messages) -> El {
    let root = el(&format!("main.drills.is-{face}")).with("id", format!("drills-{face}"));
    let busy = el("p.at-work").known_as("drill-busy").text(words.say("page-busy"));
    root.with("data-face", face).with(BUSY, "").child(busy)
}

/// The same around a run.
fn root_of(drill: &Drill, face: &str) -> El {
    root(face, drill.words).known_as("drill").with("data-drill", runs::number(&drill.source))
}

fn heading(text: &str) -> El {
    el("h1.say").with("id", HEAD).with("tabindex", "-1").prose(text)
}

/// A sentence about something that did not go as wished.
fn notice(text: &str) -> El {
    el("p.refusal").with("role", "alert").known_as("drill-notice").prose(text)
}

fn stage(drill: &Drill) -> El {
    let is_full = drill.script.ports().len() > FEW_SERVERS
        || drill.script.plan.nodes.iter().filter(|node| !node.slots.is_empty()).count() > 3;
    el(if is_full { "div.scene.full" } else { "div.scene" }).child(el(STAGE))
}
