//! The debrief: the verdict and what each line was worth on the left; the stage where the terminal stood, and
//! below it this run beside a good one.

use slotscope_annex::drills::{CLOCK, EXHIBIT, FIELD};
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{Debrief, Folder, GRACE_MS, Source, Step, Variant, clock};

use super::{
    heading, plain, root_of, stage,
    strips::{Axis, legend},
    terminal,
};
use crate::{
    runs,
    tree::{El, button, el, link},
};

/// The stage begins to play so long before what is to be seen.
const BEFORE_MS: u64 = 2000;
/// What happened longer before the alert is not played unasked.
const STORY_MS: u64 = 120_000;
/// After a line that lost writes it plays for so long.
const AFTER_MS: u64 = 15_000;

/// The screen; if the reader `reads`, with the transcript in the place of the stage. `home` is the page's address.
pub(crate) fn debrief(it: &Debrief, reads: bool, home: &str) -> El {
    let (drill, judgement) = (it.session.drill(), &it.own.judgement);
    let (words, verdict) = (drill.words, judgement.verdict());
    let mut sentences = judgement.sentences(words).into_iter();
    let head = el("div.verdict")
        .child(el("p.small-print.title").text(&drill.story.title))
        .child(el("p.from").known_as("drill-verdict").text(it.headline()))
        .child(heading(&sentences.next().unwrap_or_default()).known_as("drill-reason"))
        .children(
            sentences
                .chain(it.remarks())
                .map(|text| el("p.aside").known_as("drill-remark").prose(&text)),
        );
    let shown =
        if reads { el("div.tty").child(terminal::log(&it.session, 0)) } else { stage(drill) };
    let rest = el("div.findings")
        .child(prices(it))
        .child(next_steps(it, reads))
        .children(story(it))
        .child(ways_on(it, home));
    root_of(drill, "debrief")
        .with("data-verdict", verdict.id())
        .with("data-left", it.prices_left())
        .child(head)
        .child(el("div.exhibit").with("id", EXHIBIT).child(shown).child(strips(it, reads)))
        .child(rest)
}

/// The same run up to an entry.
fn before(it: &Debrief, entry: usize) -> String {
    let mut recording = it.session.recording(false);
    recording.steps.truncate(entry);
    runs::fragment(&recording)
}

fn prices(it: &Debrief) -> El {
    let words = it.session.drill().words;
    // A line that changed nothing has a price if it stands in for another.
    let has_price = |n: usize| it.prices.iter().any(|price| price.entry == n);
    let entries = it.session.entries().iter().enumerate();
    let deeds = entries.filter(|(n, entry)| entry.is_deed || has_price(*n));
    let rows = deeds.map(|(n, entry)| {
        let line = terminal::what(&entry.step, words);
        let row = el("li").child(el("time").text(format!("{} ", clock(entry.at))));
        let row = row.child(el("code").text(&line));
        let Some(price) = it.prices.iter().find(|price| price.entry == n) else {
            return row.child(el("p").text("…"));
        };
        let parts = price.say(words).into_iter();
        let parts = parts.map(|(text, is_harm)| {
            el(if is_harm { "span.harm" } else { "span" }).prose(&text).text(" ")
        });
        let again =
            link("retry", "drill-from-here", before(it, n)).text(words.say("page-from-here"));
        let again = again.with("title", words.with("page-before-line", &[("line", &line)]));
        row.known_as("drill-price")
            .with("data-harm", price.is_harm())
            .child(el("p").children(parts).child(again))
    });
    let status = match it.prices_left() {
        0 if it.prices.is_empty() => words.say("page-no-deeds"),
        0 => words.say("prices-how"),
        left => words.count("page-prices-left", left),
    };
    el("section")
        .child(el("h2").text(words.say("head-prices")))
        .child(el("ul.prices").children(rows))
        .child(el("p.small-print").with("role", "status").known_as("drill-left").text(status))
}

fn next_steps(it: &Debrief, reads: bool) -> El {
    let drill = it.session.drill();
    let (words, script) = (drill.words, &drill.script);
    let end = it.own.left_at.plus_ms(GRACE_MS);
    let mut faults = script.faults.iter().map(|fault| fault.at);
    let began = faults.find(|at| at.plus_ms(STORY_MS) >= script.open);
    let (id, from, until) = match it.turn().filter(|turn| turn.entry.is_some()) {
        Some(turn) => ("page-see-lost", turn.at, turn.at.plus_ms(AFTER_MS)),
        None => ("page-see", began.unwrap_or(script.open).min(script.open), end),
    };
    let see = if reads {
        button("main", "drill-picture", "transcript").text(words.say("page-picture"))
    } else {
        let from_ms = from.as_millis().saturating_sub(BEFORE_MS);
        button("main", "drill-see", format!("see {from_ms} {}", until.as_millis()))
            .text(words.say(id))
    };
    let shelf = Folder::shelf();
    let mut later =
        shelf.iter().skip_while(|folder| drill.source != Source::Folder(folder.id.clone()));
    let next = match later.nth(1) {
        Some(folder) => link("minor", "drill-next", format!("#/drills/{}", folder.number()))
            .text(words.say("page-next")),
        None => link("minor", "drill-next", "#/drills").text(words.say("page-all")),
    };
    let again =
        link("minor", "drill-again", before(it, it.fork())).text(words.say("page-try-again"));
    el("div.choices").child(see).child(again).child(next)
}

fn story(it: &Debrief) -> [El; 4] {
    let drill = it.session.drill();
    let (story, words) = (&drill.story, drill.words);
    let section = |title: String| el("section").child(el("h2").text(title));
    let paragraphs =
        |texts: &[String]| texts.iter().map(|text| el("p").prose(text)).collect::<Vec<_>>();
    let numbers = it
        .numbers()
        .into_iter()
        .flat_map(|(name, what)| [el("dt").text(name), el("dd").text(what)]);
    let fault = story.again.as_ref().filter(|_| it.own.findings.again.is_some());
    let fault =
        fault.map(|what| words.with("pair", &[("name", &words.say("same-blow")), ("what", what)]));
    let good = it.good_session.entries().iter().map(|entry| {
        let name = match (&entry.step, entry.is_deed) {
            (Step::Line(_), true) => "code.act",
            (Step::Line(_), false) => "code",
            (Step::Wait(_) | Step::Hint | Step::Stage, _) => "span",
        };
        el("li").child(el(name).text(terminal::what(&entry.step, words)))
    });
    [
        section(words.say("head-cause")).known_as("drill-cause").children(paragraphs(&story.cause)),
        section(words.say("head-repair"))
            .children(paragraphs(&story.repair))
            .children(procedures(it)),
        section(words.say("head-felt"))
            .child(el("dl").known_as("drill-numbers").children(numbers))
            .children(fault.map(|text| el("p.small-print").prose(&text))),
        section(words.say("good-run"))
            .child(el("ol.good-lines").known_as("drill-good").children(good)),
    ]
}

/// Links to the repair procedures that the drill names.
fn procedures(it: &Debrief) -> Option<El> {
    let drill = it.session.drill();
    let links = drill.story.procedures.iter().map(|procedure| {
        link("minor", "drill-procedure", format!("#/repairs/{}", procedure.id))
            .text(&procedure.title)
    });
    let intro = el("p.small-print").text(drill.words.say("procedures-how"));
    let all = el("div.procedures").child(intro).child(el("div.choices").children(links));
    (!drill.story.procedures.is_empty()).then_some(all)
}

fn ways_on(it: &Debrief, home: &str) -> El {
    let drill = it.session.drill();
    let words = drill.words;
    let is_own = matches!(drill.source, Source::Own(_));
    let anew = |test_id: &str, id: &str, variant: Variant| {
        let recording = runs::untouched(drill.source.clone(), variant);
        link("minor", test_id, runs::fragment(&recording)).text(words.say(id))
    };
    let seed = if is_own { 0 } else { drill.variant.seed.wrapping_add(1) };
    let lesson = drill.script.explained_in.as_ref().map(|id| {
        link("minor", "drill-lesson", format!("#/learn/{id}"))
            .text(words.count("page-lesson", plain(id)))
    });
    let address = format!("{home}{}", runs::fragment(&it.session.recording(true)));
    let post_mortem = format!("copy {}", it.post_mortem(Some(&address)));
    let ways = el("div.choices")
        .children(
            drill
                .other_cause()
                .map(|variant| anew("drill-other-cause", "page-other-cause", variant)),
        )
        .child(anew("drill-replay", "page-replay", Variant { seed, ..drill.variant.clone() }))
        .children(lesson)
        .child(button("minor", "drill-link", "link").text(words.say("page-copy-link")))
        .child(
            button("minor", "drill-post-mortem", post_mortem)
                .text(words.say("page-copy-post-mortem")),
        );
    el("section")
        .child(el("h2").text(words.say("page-ways-on")))
        .child(ways)
        .children(is_own.then(|| el("p.small-print").text(words.say("page-own-link"))))
}

fn strips(it: &Debrief, reads: bool) -> El {
    let words = it.session.drill().words;
    let (own, good) = (&it.own, &it.good);
    let axis = Axis { end_ms: own.strip.seconds.len().max(good.strip.seconds.len()) as u64 * 1000 };
    let lost = own.strip.lost.len();
    let turn = it.turn().map(|turn| {
        let id = if turn.entry.is_some() { "page-turn-line" } else { "page-turn" };
        axis.put("p.turn", turn.at).known_as("drill-turn").child(el("span").text(words.say(id)))
    });
    let rows = [("you", own, &it.session), ("good-run", good, &it.good_session)].map(
        |(id, outcome, session)| {
            let (name, impact) = (words.say(id), outcome.findings.impact.say(words));
            let says = words.with("pair", &[("name", &name), ("what", &impact)]);
            let name =
                el("p.run-name").with("aria-hidden", "true").child(el("b").text(name)).text(impact);
            el("div").child(name).child(axis.strip(&outcome.strip, session, &says))
        },
    );
    let end = Instant::from_millis(axis.end_ms);
    let slider = el("input").with("type", "range").known_as("drill-time").with(FIELD, "seek");
    let slider = slider.with("min", 0).with("max", end.as_millis()).with("step", 100);
    let slider = slider.with("aria-label", words.say("page-time"));
    let play = button("minor", "drill-play", format!("play {}", end.as_millis()))
        .child(el("span.to-play").text(words.say("page-play")))
        .child(el("span.to-pause").text(words.say("page-pause")));
    let is_ringed = !reads && !it.session.drill().script.culprits.is_empty();
    let more = [(lost > 0).then_some("lost"), is_ringed.then_some("ring")];
    let keys = legend(more.into_iter().flatten(), words);
    let flip = button("minor", "drill-transcript", "transcript").text(words.say(if reads {
        "page-picture"
    } else {
        "page-transcript"
    }));
    let tools = el("div.transport-row")
        .child(play)
        .child(el("b").known_as("drill-clock").child(el(CLOCK)))
        .child(flip);
    let runs = el("div.runs").children(rows).child(axis.labels()).child(slider).children(turn);
    el(if reads { "div.monitor.still" } else { "div.monitor" }).child(tools).child(runs).child(keys)
}
