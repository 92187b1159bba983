//! The list of drills with their results, the drill of the month, and the link to a pasted outage.

use slotscope_annex::drills::OWN;
use slotscope_tutorial::drill::{Drill, Folder, Messages, Variant, of_month};

use super::{heading, notice, plain, root};
use crate::{
    progress::SavedProgress,
    runs,
    tree::{El, el, link},
};

/// The screen; `refusal` says why it stands in the place of a drill, if it does.
pub(crate) fn drill_list(
    kept: SavedProgress<'_>,
    months: u32,
    refusal: &str,
    words: Messages,
) -> El {
    let first_play = |folder: &Folder| Drill::read(folder, &Variant::default(), words.0).ok();
    let drills: Vec<Drill> = Folder::shelf().iter().filter_map(first_play).collect();
    let mut levels: Vec<u8> = drills.iter().map(|drill| drill.script.level).collect();
    levels.sort_unstable();
    levels.dedup();
    let level = |level: u8| {
        let cells = drills.iter().filter(|drill| drill.script.level == level);
        el("section.level")
            .child(el("h2").text(words.say(&format!("page-level-{level}"))))
            .children(cells.map(|drill| cell(drill, kept)))
    };
    let open = kept.open().map(|(number, run)| {
        link("main", "drill-go-on", format!("#/drills/{number}?run={run}"))
            .text(words.count("page-go-on", plain(number)))
    });
    let own = link("door", "drill-own", format!("#/drills/{OWN}"))
        .child(el("b").text(words.say("page-own")))
        .text(words.say("page-own-short"));
    let head = el("div.shelf-head")
        .child(heading(&words.say("page-shelf")))
        .child(el("p.aside").text(words.say("page-shelf-how")))
        .children(open);
    root("shelf", words)
        .known_as("drills")
        .children((!refusal.is_empty()).then(|| notice(refusal)))
        .child(head)
        .child(el("div.doors").children(month(months, words)).child(own))
        .children(levels.into_iter().map(level))
}

fn month(months: u32, words: Messages) -> Option<El> {
    let (year, month) = (u16::try_from(months / 12).ok()?, u8::try_from(months % 12 + 1).ok()?);
    let (folder, variant) = of_month(year, month)?;
    let drill = Drill::read(&folder, &variant, words.0).ok()?;
    let name = words.with("page-month", &[("month", &format!("{year}-{month:02}"))]);
    let door = link("door", "drill-month", runs::fragment(&runs::untouched(drill.source, variant)));
    let alert = words.with("pair", &[("name", &drill.story.from), ("what", &drill.story.alert)]);
    Some(
        door.child(el("b").text(name))
            .prose(&alert)
            .child(el("br"))
            .text(words.say("page-month-same")),
    )
}

fn cell(drill: &Drill, kept: SavedProgress<'_>) -> El {
    let Drill { source, script, story, words, .. } = drill;
    let number = runs::number(source);
    let best = kept.best(&number);
    // Whoever comes back finds the servers on other ports.
    let href = match best {
        Some((_, seed)) => {
            runs::fragment(&runs::untouched(source.clone(), Variant { seed, ..Variant::default() }))
        }
        None => format!("#/drills/{number}"),
    };
    let mut lessons = script.lessons.clone();
    lessons.sort();
    let id = if lessons.len() == 1 { "page-after-one" } else { "page-after" };
    let after =
        words.with(id, &[("lessons", &words.enumerate(lessons.iter().map(|id| plain(id))))]);
    let needs =
        [Some(words.count("page-minutes", script.minutes)), (!lessons.is_empty()).then_some(after)];
    let played = best.map(|(verdict, _)| {
        el("span.played")
            .child(el("strong").text(verdict.say(*words)))
            .text(format!(" · {}", story.title))
    });
    link("page", "drill-cell", href)
        .with("data-drill", &number)
        .with("data-verdict", best.map_or("", |(verdict, _)| verdict.id()))
        .child(el("span.from").child(el("i").text(plain(&number))).text(format!(" {}", story.from)))
        .child(el("b").prose(&story.alert))
        .child(el("span.needs").text(needs.into_iter().flatten().collect::<Vec<_>>().join(" · ")))
        .children(played)
}
