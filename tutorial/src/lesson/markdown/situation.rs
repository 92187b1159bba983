//! Parses `situations/<name>.txt`, which has the rows of a world as in `plan.txt`.
//!
//! The text is the message `situation-<name>` of `locales/<language>/situations.ftl`, unless the file
//! has inline text in rows such as `en title: …`.
//!
//! `docs/writing-lessons.md` says what the other rows mean.

use std::{collections::BTreeSet, path::Path};

use slotscope_core::{
    config::{GUARDS, Version},
    explain::{Outcome, Reason, Why},
    sim::{HostIdx, Invariant, What, World},
    time::Instant,
};

use super::{Cause, LessonError, LineError, inline, plan};
use crate::{
    Lang,
    action::micros,
    i18n::{Catalog, LOCALES},
    lesson::{
        player,
        situation::{FeaturedDecision, GuardDemo, Situation, SituationKind},
    },
    predicate::Predicate,
    snapshot::ClusterSnapshot,
    text::{Span, Text, plain_text},
};

static MESSAGES: Catalog = Catalog::new(&LOCALES, "situations");

/// A situation in all its languages, with its expected outcome.
#[derive(Debug)]
pub struct LoadedSituation {
    /// The situation by language id, English first.
    pub translations: Vec<(String, Situation)>,
    /// The end time, and optionally a predicate that holds then.
    pub ends: (Instant, Option<String>),
    /// A predicate that holds at the end time under the compared version.
    pub compared_outcome: Option<String>,
}

/// Reads all situations in a folder, in the order of their names.
///
/// # Errors
/// The first file that cannot be read, with its line.
pub fn load_situations(folder: &Path) -> Result<Vec<LoadedSituation>, LessonError> {
    super::list_sorted(folder)?
        .into_iter()
        .filter(|file| file.extension().is_some_and(|e| e == "txt"))
        .map(|file| {
            let text = super::read_file(&file)?;
            let id = file.file_stem().and_then(|name| name.to_str()).unwrap_or_default();
            parse(id, &text).map_err(|error| error.in_file(&file))
        })
        .collect()
}

/// A language id, the name of a field such as `title`, and its text.
type TextField<'a> = (&'a str, &'a str, Text);

/// The rows of a situation file, by kind.
#[derive(Default)]
struct Rows<'a> {
    texts: Vec<TextField<'a>>,
    topic: Option<&'a str>,
    kind: Option<SituationKind>,
    lesson: Option<&'a str>,
    ends: Option<(Instant, Option<String>)>,
    about: Option<(usize, &'a str)>,
    rule: Option<GuardDemo>,
    other: Option<Version>,
    beside: Option<(usize, String)>,
    /// The rows for the plan parser. Other rows are left empty, to keep the line numbers.
    world: String,
}

fn parse_rows(text: &str) -> Result<Rows<'_>, LineError> {
    let mut rows = Rows::default();
    for (line, row) in (1..).zip(text.lines()) {
        let error_here = |cause: Cause| LineError::at(line, cause);
        let predicate = |source: &str| {
            Predicate::parse(source)
                .map(|_| source.to_owned())
                .map_err(|error| error_here(error.into()))
        };
        let inline_text = row.split_once(": ").and_then(|(key, value)| {
            let (lang, field) = key.split_once(' ')?;
            Lang::of_id(lang).map(|_| (lang, field, value.trim()))
        });
        if let Some((lang, field, value)) = inline_text {
            rows.texts.push((
                lang,
                field,
                inline::parse_if_linked(value, lang).map_err(error_here)?,
            ));
        } else if let Some(rest) = row.strip_prefix("topic ") {
            let topic = Situation::TOPICS.into_iter().find(|topic| *topic == rest.trim());
            let unknown = || error_here(Cause::ExpectedOneOf(Situation::TOPICS.into()));
            rows.topic = Some(topic.ok_or_else(unknown)?);
        } else if row.trim_end() == "kind watch" {
            rows.kind = Some(SituationKind::Watch);
        } else if let Some(rest) = row.strip_prefix("lesson ") {
            rows.lesson = Some(rest.trim());
        } else if let Some(rest) = row.strip_prefix("about ") {
            rows.about = Some((line, rest));
        } else if let Some(rest) = row.strip_prefix("without ") {
            rows.rule = Some(parse_guard(rest).map_err(error_here)?);
        } else if let Some(rest) = row.strip_prefix("compare ") {
            let (own, other) = parse_versions(rest).map_err(error_here)?;
            rows.world.extend(["config slotscope-like ", own.name()]);
            rows.other = Some(other);
        } else if let Some(rest) = row.strip_prefix("beside ") {
            rows.beside = Some((line, predicate(rest)?));
        } else if let Some(rest) = row.strip_prefix("ends ") {
            let (time, source) = rest.split_once(' ').map_or((rest, None), |(a, b)| (a, Some(b)));
            let us = micros(time).ok_or_else(|| error_here(Cause::InvalidEnds))?;
            let source = source.map(predicate).transpose()?;
            rows.ends = Some((Instant::from_micros(u64::from(us)), source));
        } else {
            rows.world.push_str(row);
        }
        rows.world.push('\n');
    }
    match (&rows.beside, rows.other) {
        (Some((line, _)), None) => Err(LineError::at(*line, Cause::BesideWithoutCompare)),
        (_, Some(_)) if rows.about.is_some() || rows.rule.is_some() => {
            Err(LineError::at(0, Cause::CompareConflict))
        }
        _ => Ok(rows),
    }
}

fn parse(id: &str, text: &str) -> Result<LoadedSituation, LineError> {
    let Rows { texts, topic, kind, lesson, ends, about, rule, other, beside, world } =
        parse_rows(text)?;
    let kind = kind.unwrap_or(match (about, &rule, other) {
        (Some(_), ..) => SituationKind::Refusal,
        (_, Some(_), _) => SituationKind::Rule,
        (.., Some(_)) => SituationKind::Versions,
        _ => SituationKind::Watch,
    });
    let is_inline = !texts.is_empty();
    let texts = if is_inline {
        texts
    } else {
        catalog_text(id).map_err(|cause| LineError::at(0, cause))?
    };
    let lesson_plan = plan::parse(&world)?;
    let mut world =
        player::open(&lesson_plan.scenes[0]).map_err(|error| LineError::at(0, error))?;
    let about = about.map(|(line, row)| {
        find_decision(&world, row).ok_or_else(|| {
            let refused = refusals(&world);
            LineError::at(line, Cause::UnknownDecision { row: row.into(), known: refused })
        })
    });
    let (at, about) = match about.transpose()? {
        Some((at, about)) => (at, Some(about)),
        None => (world.now(), None),
    };
    let journal = world.operations().to_vec();
    world.seek(at);
    let required = |lang: &str, field: &str| {
        let found = texts.iter().find(|(text_lang, name, _)| (*text_lang, *name) == (lang, field));
        found.map(|(.., text)| plain_text(text)).ok_or_else(|| {
            let cause = if is_inline {
                Cause::MissingText { lang: lang.into(), field: field.into() }
            } else {
                Cause::MissingMessage(message_id(id, field))
            };
            LineError::at(0, cause)
        })
    };
    let versions = |lang: &str| {
        let spans =
            texts.iter().filter(|(text_lang, ..)| *text_lang == lang).flat_map(|(.., text)| text);
        let lines = spans.filter_map(|span| match span {
            Span::Fact { lines, .. } => Some(lines.clone()),
            _ => None,
        });
        lines.flatten().collect()
    };
    let heading = |lang: &str, field: &str| match &rule {
        Some(_) => Ok(required(lang, field).unwrap_or_default()),
        None => required(lang, field),
    };
    let ends = ends.ok_or_else(|| LineError::at(0, Cause::MissingEnds))?;
    let for_lang = |lang: &str| {
        let situation = Situation {
            id: id.to_owned(),
            title: heading(lang, "title")?,
            topic: topic.map(Into::into),
            kind,
            lesson: lesson.map(Into::into),
            snapshot: ClusterSnapshot::capture(&world),
            story: required(lang, "story")?,
            watch: heading(lang, "watch")?,
            question: required(lang, "question")?,
            versions: versions(lang),
            plan: world.plan().clone(),
            journal: journal.clone(),
            at,
            ends_at: ends.0,
            about,
            guard_demo: rule.clone(),
            compared_version: other.map(|version| version.name().into()),
        };
        Ok::<_, LineError>((lang.to_owned(), situation))
    };
    // A language with any inline text has to have all fields.
    let is_written =
        |id: &&str| *id == Lang::FIRST.id() || texts.iter().any(|(lang, ..)| lang == id);
    let langs = Lang::ALL.map(Lang::id).into_iter().filter(is_written).map(for_lang);
    Ok(LoadedSituation {
        translations: langs.collect::<Result<_, _>>()?,
        ends,
        compared_outcome: beside.map(|(_, predicate)| predicate),
    })
}

fn message_id(situation: &str, field: &str) -> String {
    format!("situation-{situation}.{field}")
}

/// The text of a situation in every language.
fn catalog_text(id: &str) -> Result<Vec<TextField<'static>>, Cause> {
    let mut fields = Vec::new();
    for lang in Lang::ALL {
        for field in ["title", "story", "watch", "question"] {
            if let Some(text) = MESSAGES.try_format(lang, &message_id(id, field), &[]) {
                fields.push((lang.id(), field, inline::parse_if_linked(&text, lang.id())?));
            }
        }
    }
    Ok(fields)
}

/// Parses a `compare` row: the left and the right version.
fn parse_versions(row: &str) -> Result<(Version, Version), Cause> {
    match row.split_whitespace().map(Version::named).collect::<Vec<_>>()[..] {
        [Some(own), Some(other)] if own != other => Ok((own, other)),
        _ => Err(Cause::InvalidVersions),
    }
}

/// Parses a `without` row: a guard, and optionally an invariant.
fn parse_guard(row: &str) -> Result<GuardDemo, Cause> {
    let (guard, invariant) = row.split_once(' ').map_or((row, None), |(a, b)| (a, Some(b)));
    let known =
        invariant.is_none_or(|id| Invariant::ALL.iter().any(|invariant| invariant.id() == id));
    if !GUARDS.contains(&guard) || !known {
        return Err(Cause::InvalidGuard);
    }
    Ok(GuardDemo { guard: guard.into(), invariant: invariant.map(Into::into) })
}

/// Finds the decision that an `about` row names, and its time.
fn find_decision(world: &World, row: &str) -> Option<(Instant, FeaturedDecision)> {
    let mut args = row.split_whitespace();
    let id = args.next()?;
    let mut host = || {
        let port = args.next()?.parse::<u16>().ok()?;
        (0..).zip(world.hosts()).find(|(_, view)| view.port == port).map(|(n, _)| HostIdx(n))
    };
    let (decider, subject) = (host()?, host());
    let decided = world.records(0).iter().rev().find(|record| {
        let has_id = |reason: &Reason| reason.card().id == id;
        record.host == Some(decider)
            && matches!(&record.what, What::Decided(reason) if has_id(reason))
    });
    if let Some(record) = decided {
        return Some((record.at, FeaturedDecision::Decided(record.seq)));
    }
    let view = world.snapshot(decider)?;
    let mut peers = view.peers.iter().map(|peer| peer.id);
    let third =
        subject.and_then(|subject| peers.find(|peer| world.host_of(*peer) == Some(subject)));
    let questions = third.map(Why::NotFailed).into_iter().chain([Why::NotElected, Why::Serving]);
    let has_id = |why: &Why| world.why(decider, *why).is_some_and(|answer| answer.card().id == id);
    Some((world.now(), FeaturedDecision::Asked(decider, questions.into_iter().find(has_id)?)))
}

/// The id and port of every refusal so far, to suggest to the author.
fn refusals(world: &World) -> BTreeSet<String> {
    let all = world.records(0).iter().filter_map(|record| match &record.what {
        What::Decided(reason) => {
            Some((world.hosts()[usize::from(record.host?.0)].port, reason.card()))
        }
        _ => None,
    });
    let failed =
        all.filter(|(_, card)| card.guards.iter().any(|guard| guard.outcome == Outcome::Failed));
    failed.map(|(port, card)| format!("{} {port}", card.id)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_with(rows: &str) -> Result<LoadedSituation, LessonError> {
        let texts = "en title: a\nen story: b\nen watch: c\nen question: d\n";
        let text = format!("{texts}{rows}\nseed 1\ncluster 3 0\nopen 1s\nends 2s\n");
        parse("test", &text).map_err(|error| error.in_file(Path::new("test.txt")))
    }

    #[test]
    fn the_plan_uses_the_first_compared_version() {
        let loaded = parse_with("compare redis-8 valkey-9\nbeside L: lost == 0").unwrap();
        let situation = &loaded.translations[0].1;
        assert!(situation.plan.config.contains(&("slotscope-like".into(), "redis-8".into())));
        assert_eq!(situation.compared_version.as_deref(), Some("valkey-9"));
        assert_eq!(loaded.compared_outcome.as_deref(), Some("L: lost == 0"));
    }

    #[test]
    fn a_situation_without_text_names_the_missing_message() {
        let error = parse("90-new", "cluster 3 0\nends 2s\n").unwrap_err().cause.to_string();
        assert_eq!(error, "locales/en/situations.ftl has no message `situation-90-new.title`");
    }

    #[test]
    fn an_invalid_row_is_rejected_with_its_cause() {
        for (rows, cause) in [
            ("compare redis-8", "two different ones of"),
            ("compare redis-8 redis-8", "two different ones of"),
            ("compare redis-8 valkey-7", "valkey-9"),
            ("topic voting", "votes, epochs"),
            ("beside L: lost == 0", "needs a row `compare`"),
            ("compare redis-8 valkey-9\nwithout no-quorum", "neither"),
        ] {
            let message = parse_with(rows).unwrap_err().to_string();
            assert!(message.contains(cause), "{message}");
        }
    }
}
