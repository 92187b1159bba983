//! What do the page and the module of the drills (`web/drills`) say to each other?
//!
//! The page sends its address and a wish, and gets the whole screen back, worded and laid out. So the first load
//! carries nothing of the drills but a way to show a tree of elements. The types stand here, not with that module,
//! so that a change to a drill's screens does not compile the page again.

use serde::{Deserialize, Serialize};

/// All that a [`Node`] can say of itself. The page takes no other attribute, so a tree cannot carry a script.
pub const ATTRIBUTES: [&str; 34] = [
    "id",
    "class",
    "style",
    "href",
    "role",
    "title",
    "type",
    "tabindex",
    "placeholder",
    "autocapitalize",
    "autocomplete",
    "autocorrect",
    "spellcheck",
    "enterkeyhint",
    "min",
    "max",
    "step",
    "viewBox",
    "preserveAspectRatio",
    "d",
    "aria-label",
    "aria-hidden",
    "aria-checked",
    "aria-disabled",
    "aria-describedby",
    "data-testid",
    "data-drill",
    "data-face",
    "data-verdict",
    "data-left",
    "data-harm",
    BUSY,
    WISH,
    FIELD,
];
/// The page fills this in: whether a wish waits for its answer.
pub const BUSY: &str = "data-busy";
/// A press on such an element says this wish.
pub const WISH: &str = "data-wish";
/// What is typed into such an element is said as a wish, behind this word.
pub const FIELD: &str = "data-field";
/// The tag in whose place the page draws its stage.
pub const STAGE: &str = "stage";
/// The tag in whose place it writes the time on its stage.
pub const CLOCK: &str = "clock";
/// The id of the terminal's line.
pub const LINE: &str = "drill-line";
/// The id of a screen's heading.
pub const HEAD: &str = "drill-head";
/// The id of what holds the stage in a debrief.
pub const EXHIBIT: &str = "drill-exhibit";
/// What stands for somebody's own outage where a drill has its number.
pub const OWN: &str = "own";
/// The wish for the next price.
pub const MORE: &str = "more";

/// The two parts of an address `#/drills/08?run=…`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillAddress {
    /// The number of a drill, or [`OWN`]; none on the shelf.
    pub id: Option<String>,
    /// A packed tape.
    pub run: Option<String>,
}

/// What the page wants. It says everything each time: a worker that has failed is simply replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// Where the page is.
    pub place: DrillAddress,
    /// A word and what belongs to it, as `line log 7002`; empty for nothing but the screen.
    pub wish: String,
    /// The id of the reader's language.
    pub lang: String,
    /// The [`Scene::name`] of what is on the stage.
    pub staged: String,
    /// The last [`Reply::keep`], also of an earlier visit.
    pub kept: String,
    /// The page's address without its fragment.
    pub home: String,
    /// The reader's date in months: twelve times the year, and the months of it that are over.
    pub months: u32,
}

/// A screen, and what else has to change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    /// Where the page is now.
    pub place: DrillAddress,
    /// What stands in the header beside "On call".
    pub heading: String,
    /// The screen.
    pub screen: Node,
    /// The id of what gets the focus, if this screen is new to the reader.
    pub focus: Option<String>,
    /// The lines that were typed, oldest first.
    pub typed: Vec<String>,
    /// What the stage shows.
    pub scene: Option<Scene>,
    /// To be kept in the browser.
    pub keep: Option<String>,
    /// Whether [`MORE`] would add something.
    pub has_more: bool,
}

/// A run for the stage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scene {
    /// Tells it from any other.
    pub name: String,
    /// Its plan and its journal, packed; empty if it is on the stage already.
    pub world: Vec<u8>,
    /// The moment to show.
    pub at_us: u64,
    /// The ports to point at.
    pub ringed: Vec<u16>,
}

/// An element, or without a tag a text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Node {
    /// As in HTML or SVG; or [`STAGE`], [`CLOCK`].
    pub tag: String,
    /// What a text says.
    pub text: String,
    /// Names of [`ATTRIBUTES`], with their values.
    pub attributes: Vec<(String, String)>,
    /// What is in it.
    pub children: Vec<Self>,
}

impl Node {
    /// The value of an attribute.
    #[must_use]
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }
}
