//! `drill.en.md`: the words of one drill in one language.
//!
//! Sections are named by `{#id}` behind their heading, and `{#id@twist}` replaces one for that twist. They hold
//! paragraphs or the items of a list, and backticks are their only markup: the page shows them as text.

use super::Fault;

/// What a drill says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    /// Its name, which gives the cause away: it is shown afterwards.
    pub title: String,
    /// Who raises the alert, and how urgently: `P1 cart-api`.
    pub from: String,
    /// The alert's first line.
    pub alert: String,
    /// Its second line, and what other teams say.
    pub context: Vec<String>,
    /// What a colleague says: where to look, the idea, the command.
    pub hints: Vec<String>,
    /// What one hears about a machine that cannot be reached.
    pub away: Option<String>,
    /// What was wrong.
    pub cause: Vec<String>,
    /// What helps.
    pub repair: Vec<String>,
    /// What the second blow is.
    pub again: Option<String>,
    /// For the speaker in a class.
    pub notes: Vec<String>,
}

const SECTIONS: [&str; 7] = ["page", "hints", "away", "cause", "repair", "again", "notes"];

impl Story {
    pub(super) fn read(text: &str, twist: Option<&str>) -> Result<Self, Fault> {
        let mut title = None;
        let mut sections: Vec<(&str, Vec<String>)> = Vec::new();
        let mut goes_on = false;
        for (line, row) in (1..).zip(text.lines().map(str::trim)) {
            if let Some(words) = row.strip_prefix("# ") {
                title = Some(words);
            } else if row.starts_with("## ") {
                let id = row.strip_suffix('}').and_then(|row| row.rsplit_once("{#"));
                let is_known = |id: &&str| SECTIONS.contains(&id.split('@').next().unwrap_or(id));
                let id = id.map(|(_, id)| id).filter(is_known).ok_or_else(|| {
                    Fault::at(
                        line,
                        format!(
                            "expected `## Words {{#id}}`, with one of: {}",
                            SECTIONS.join(", ")
                        ),
                    )
                })?;
                sections.push((id, Vec::new()));
            } else if !row.is_empty() {
                let (_, parts) = sections.last_mut().ok_or_else(|| {
                    Fault::at(line, "expected `# Title`, then `## The page {#page}`")
                })?;
                match (row.strip_prefix("- "), parts.last_mut()) {
                    (None, Some(last)) if goes_on => *last = format!("{last} {row}"),
                    (item, _) => parts.push(item.unwrap_or(row).into()),
                }
            }
            goes_on = !row.is_empty();
        }
        let section = |id: &str| {
            let find = |id: &str| sections.iter().find(|(known, _)| *known == id);
            let own = twist.and_then(|twist| find(&format!("{id}@{twist}")));
            own.or_else(|| find(id)).map(|(_, parts)| parts.clone()).unwrap_or_default()
        };
        let page = section("page");
        let (from, alert) = page
            .first()
            .and_then(|first| first.split_once(": ").or_else(|| first.split_once('：')))
            .ok_or_else(|| {
                Fault::at(0, "expected a section {#page} that begins like `P1 shop: Writes fail.`")
            })?;
        Ok(Self {
            title: title.ok_or_else(|| Fault::at(1, "expected `# Title`"))?.into(),
            from: from.into(),
            alert: alert.into(),
            context: page[1..].to_vec(),
            hints: section("hints"),
            away: section("away").pop(),
            cause: section("cause"),
            repair: section("repair"),
            again: section("again").pop(),
            notes: section("notes"),
        })
    }
}
