//! Tests that every procedure is complete and translated, and that markers are resolved.

use std::{collections::BTreeSet, fs};

use regex_lite::Regex;

use super::*;

#[test]
fn every_file_is_in_the_catalogue() {
    let files: BTreeSet<String> = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/repairs"))
        .unwrap()
        .map(|file| file.unwrap().path().file_stem().unwrap().to_str().unwrap().to_owned())
        .collect();
    assert_eq!(files, ids().chain(["common"]).map(str::to_owned).collect());
}

#[test]
fn every_procedure_is_complete_and_translated() {
    for (english, chinese) in all(Lang::En).iter().zip(all(Lang::Zh)) {
        let id = &english.id;
        assert!(english.sections.iter().all(|section| !section.steps.is_empty()), "{id}");
        assert!(english.sections[0].steps.iter().any(|step| step.check.is_some()), "{id}");
        assert!(!(english.to_text() + &chinese.to_text()).contains(MARKER), "{id}");
        assert_ne!(english.when, chinese.when);
        assert_ne!(english.loss, chinese.loss);
        let named = |procedure: &Procedure| -> BTreeSet<String> {
            procedure.see_also.iter().map(|other| other.id.clone()).collect()
        };
        assert_eq!(named(english), named(&chinese), "{id}");
        let step_ids: BTreeSet<_> = english.steps().map(|step| &step.id).collect();
        assert_eq!(step_ids.len(), english.steps().count(), "{id}: two steps have one id");
        for (step, translated) in english.steps().zip(chinese.steps()) {
            assert_ne!(step.text, translated.text, "{id}: {}", step.id);
            assert_eq!(step.is_optional, step.text.starts_with("If "), "{id}: {}", step.id);
            assert_eq!(step.is_optional, translated.text.starts_with("如果"), "{id}: {}", step.id);
        }
        for check in english.sections[0].steps.iter().filter_map(|step| step.check.as_ref()) {
            assert!(check.otherwise.is_some(), "{id}: what if not \"{}\"?", check.text);
        }
    }
}

/// A misspelled ID would silently drop a warning, or show that of the common step.
#[test]
fn every_message_is_shown_by_some_procedure() {
    let procedures = all(Lang::En);
    assert_eq!(procedures.len(), ids().count());
    let printed: String = procedures.iter().map(Procedure::to_text).collect();
    // Every procedure that uses a common step may override its text.
    let is_default_text = |id: &str| id.starts_with("common--") && id.ends_with("text");
    for id in source::MESSAGES.ids().iter().filter(|id| id.contains('.') && !is_default_text(id)) {
        let text = resolve(&source::MESSAGES.text(Lang::En, id), Lang::En).text;
        assert!(printed.contains(&text), "{id}");
    }
}

#[test]
fn every_placeholder_is_explained() {
    let placeholder = Regex::new("<([a-z-]+?)(-ip|-port|-id)?>").unwrap();
    for procedure in Lang::ALL.into_iter().flat_map(all) {
        let mut known = procedure.placeholders.clone() + "<free-port><password>";
        for step in procedure.steps() {
            known += &step.text;
            for line in &step.commands {
                let (command, answer) = line.split_once("  # ").unwrap_or((line, ""));
                for found in placeholder.captures_iter(command) {
                    let (whole, server) = (&found[0], format!("<{}>", &found[1]));
                    assert!(known.contains(whole) || known.contains(&server), "{line}: {whole}");
                }
                known += answer;
            }
        }
    }
}

#[test]
fn markers_become_quoted_titles() {
    let text = "Follow [repair:takeover], [repair:start-server], then [repair:takeover].";
    let resolved = resolve(text, Lang::En);
    assert_eq!(
        resolved.text,
        "Follow “Take over without a majority”, “Start a stopped server”, then “Take over without a majority”."
    );
    assert_eq!(resolved.ids, ["takeover", "start-server"]);
    assert_eq!(
        resolve("请按[repair:force-failover]操作。", Lang::Zh).text,
        "请按「强制故障转移」操作。"
    );
}

#[test]
fn other_text_stays_as_it_is() {
    for text in ["", "[repair:", "a [repair:nothing] b", "[repair:[repair:]]", "[repair:takeover"] {
        assert_eq!(resolve(text, Lang::En), Resolved { text: text.to_owned(), ids: Vec::new() });
    }
    assert_eq!(find("common", Lang::En), None);
    assert_eq!(markers("[repair:a] and [repair:b-c]").collect::<Vec<_>>(), ["a", "b-c"]);
}

#[test]
fn a_check_is_printed_with_its_command_and_its_fallback() {
    let text = find("repair-replication", Lang::En).unwrap().to_text();
    let expected = "       redis-cli <replica> DBSIZE  # <replica-keys>\n     \
        Expect: <master-keys> >= <replica-keys>\n     \
        If not, stop. The replica may hold the last copy: follow “Keep the last copy”.";
    assert!(text.contains(expected), "{text}");
    assert!(text.contains("  Keep the last copy (slotscope repairs keep-last-copy)\n"), "{text}");
}

#[test]
fn a_procedure_round_trips_through_postcard() {
    for procedure in all(Lang::Zh) {
        let bytes = postcard::to_allocvec(&procedure).unwrap();
        assert_eq!(postcard::from_bytes::<Procedure>(&bytes).unwrap(), procedure);
    }
}
