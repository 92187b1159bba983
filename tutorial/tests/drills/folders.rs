//! Tests of loading drill folders: translations, error messages and compatibility.

use std::{collections::BTreeSet, path::Path};

use slotscope_tutorial::{
    Lang,
    drill::{Debrief, Drill, Flaw, Folder, Story, Variant, monthly_drill},
};

use crate::{begin, legacy_expectation, play, read_folder};

#[test]
fn translations_have_the_same_structure_and_commands() {
    let code = |texts: &[String]| -> BTreeSet<String> {
        texts.iter().flat_map(|text| text.split('`').skip(1).step_by(2)).map(Into::into).collect()
    };
    for folder in Folder::built_in() {
        let first = Drill::load(&folder, &Variant::default(), Lang::En).unwrap();
        for twist in first.script.twists.iter().cloned().map(Some).chain([None]) {
            let variant = Variant { twist, ..Variant::default() };
            let [en, zh] = [Lang::En, Lang::Zh]
                .map(|lang| Drill::load(&folder, &variant, lang).unwrap().story);
            let name = format!("{} {:?}", folder.id, variant.twist);
            assert!(en.title != zh.title && en.hints.len() == 3, "{name}");
            let ids =
                |story: &Story| story.procedures.iter().map(|it| it.id.clone()).collect::<Vec<_>>();
            assert_eq!(ids(&en), ids(&zh), "{name}");
            assert!(!format!("{en:?}{zh:?}").contains("[repair:"), "{name}");
            assert!(!en.cause.is_empty() && !en.repair.is_empty(), "{name}");
            for (en, zh) in [
                (en.context, zh.context),
                (en.hints, zh.hints),
                (en.repair, zh.repair),
                (en.checks, zh.checks),
                (en.notes, zh.notes),
            ] {
                assert_eq!((en.len(), code(&en)), (zh.len(), code(&zh)), "{name}");
            }
        }
        assert_eq!(
            first.story.second_fault.is_some(),
            !first.script.rules.second_fault.is_empty(),
            "{}",
            folder.id
        );
    }
}

fn edit_file(file: &str, change: impl Fn(&str) -> String) -> Folder {
    let mut folder = Folder::find("08").unwrap();
    let (_, text) = folder.files.iter_mut().find(|(name, _)| name == file).unwrap();
    *text = change(text);
    folder
}

#[test]
fn a_parse_error_names_the_file_the_line_and_the_expected_form() {
    for (file, row, expected) in [
        ("plan.txt", "explode 7002", "expected a row"),
        ("plan.txt", "open soon", "expected a time"),
        ("plan.txt", "machine box 7002", "expected the port of a server"),
        ("plan.txt", "needs same colour", "no directive `colour`"),
        ("plan.txt", "judge x: S: nod(1)", "column"),
        ("drill.en.md", "## Words {#word}", "page, hints"),
        ("drill.en.md", "See [repair:pray].", "no repair procedure `pray`"),
        ("plan.txt", "sync takes 5m", "at most 30s"),
        ("good.run", "start 7002", "expected: $ line"),
    ] {
        let folder = edit_file(file, |text| format!("\n{row}\n{text}"));
        let error = Drill::load(&folder, &Variant::default(), Lang::En).unwrap_err().to_string();
        assert!(
            error.starts_with(&format!("08-too-old/{file}:2: ")) && error.contains(expected),
            "{error}"
        );
    }
}

#[test]
fn files_from_windows_are_the_same_drill() {
    let clean = Folder::find("8").unwrap();
    let mut saved = clean.clone();
    for (_, text) in &mut saved.files {
        *text = format!("\u{feff}{}", text.replace('\n', " \r\n"));
    }
    let [clean, saved] =
        [clean, saved].map(|it| Drill::load(&it, &Variant::default(), Lang::Zh).unwrap());
    assert_eq!(
        (clean.story, clean.solution, clean.script.faults),
        (saved.story, saved.solution, saved.script.faults)
    );
}

#[test]
fn a_seed_picks_the_cause_only_if_the_plan_says_so() {
    let causes = |name| {
        let folder = Folder::find(name).unwrap();
        [0, 1, 2, 3].map(|seed| Variant::for_seed(&folder, seed).twist.unwrap_or_default())
    };
    assert_eq!(causes("13"), ["", "backlog", "timeout", ""]);
    assert_eq!(causes("08"), [""; 4]);
}

#[test]
fn a_failed_check_is_reported_in_the_words_of_the_story() {
    let debrief = Debrief::new(begin(&Folder::find("13").unwrap(), &Variant::default()));
    let flaw = Flaw::Unmet("full syncs keep repeating".into());
    assert!(debrief.outcome.judgement.flaws.contains(&flaw));
}

#[test]
fn a_drill_can_define_its_own_check() {
    let folder = edit_file("plan.txt", |text| {
        format!("judge 7005 leads: S: node(7005).role == master\n{text}")
    });
    let debrief = Debrief::new(begin(&folder, &Variant::default()));
    assert_eq!(debrief.solution_outcome.judgement.flaws, [Flaw::Unmet("7005 leads".into())]);
}

#[test]
fn the_monthly_drill_cycles_through_all_drills() {
    let count = Folder::built_in().len();
    let months =
        (2027..).flat_map(|year| (1..=12).map(move |month| monthly_drill(year, month).unwrap()));
    let ids: BTreeSet<String> = months.take(count).map(|(folder, _)| folder.id).collect();
    assert_eq!(ids.len(), count);
}

#[test]
fn hints_and_post_mortems_show_the_command_for_their_procedures() {
    let debrief = Debrief::new(begin(&Folder::find("01").unwrap(), &Variant::default()));
    let drill = debrief.session.drill();
    let line = "“Repair a replication link”: `slotscope repairs repair-replication`";
    assert!(!drill.format_hint(&drill.story.hints[0]).contains("slotscope repairs"));
    assert!(drill.format_hint(&drill.story.hints[2]).ends_with(line));
    assert!(debrief.post_mortem(None).contains(line));
}

/// The sample is a copy from that release: do not edit it.
#[test]
fn a_folder_of_release_2e9e6517_loads_and_its_runs_end_as_written() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/drills/2e9e6517/01-password");
    let (folder, variant) = (read_folder(&path), Variant::default());
    let title = |lang| Drill::load(&folder, &variant, lang).unwrap().story.title;
    assert_ne!(title(Lang::En), title(Lang::Zh));
    for name in ["good.run", "half.run", "trap.run"] {
        let (text, mut failures) = (folder.file(name).unwrap(), Vec::new());
        let (_, row) = legacy_expectation(&play(begin(&folder, &variant), text, &mut failures));
        assert_eq!(failures, [""; 0], "{name}");
        assert_eq!(text.lines().last(), Some(row.as_str()), "{name}");
    }
}

#[test]
fn an_untranslated_story_falls_back_to_english() {
    let mut folder = Folder::find("01").unwrap();
    folder.files.retain(|(name, _)| name != "drill.zh.md");
    let title = |lang| Drill::load(&folder, &Variant::default(), lang).unwrap().story.title;
    assert_eq!(title(Lang::Zh), title(Lang::En));
}
