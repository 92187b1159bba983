//! No cause is named that the lines do not prove.

use slotscope_tutorial::diagnose::{
    logs::{Answer, Certainty, Weight},
    status::State,
};

use super::{answer_id, read, sample, sentences};

fn answer(number: &str) -> Answer {
    read(sample(number)).answer.unwrap()
}

#[test]
fn keys_that_are_loaded_at_a_restart_are_not_those_of_an_earlier_sync() {
    let report = read(sample("u01"));
    assert_eq!((answer_id(&report), report.also.len()), ("stop/not-shown", 0));
    assert!(!sentences(&report).contains("backup"));
    let entries: Vec<&str> = report.timeline.iter().map(|entry| entry.text.as_str()).collect();
    assert_eq!(
        entries,
        ["completed a full sync", "shut down", "started and loaded the append only file"]
    );
}

#[test]
fn a_successful_sync_is_not_a_cause() {
    let answer = answer("u02");
    assert_eq!((&*answer.id, answer.certainty), ("demoted/newer-claim", Certainty::Undecided));
    assert_eq!(answer.why.proof, []);
    let merged = answer.candidates.iter().find(|it| it.cause.contains("merged")).unwrap();
    assert!(merged.check.contains("CLUSTER NODES"), "{merged:?}");
}

#[test]
fn a_sync_that_has_succeeded_is_not_called_broken() {
    let report = read(sample("u03"));
    assert_eq!((answer_id(&report), report.also.len()), ("copy.greeting/unclear", 0));
    assert_eq!(report.status.unwrap().state, State::Degraded);
}

#[test]
fn only_node_ids_are_replaced_with_server_names() {
    let log = String::from_utf8(sample("u04")).unwrap();
    let outside_a_cluster: String =
        log.lines().filter(|it| !it.contains("Node conf")).flat_map(|it| [it, "\n"]).collect();
    assert!(sentences(&read(outside_a_cluster)).contains("It received SIGTERM from outside"));
    assert!(answer("u04").why.text.contains("by SIGTERM from outside"), "{:?}", answer("u04"));
}

#[test]
fn a_replica_at_its_masters_old_address_is_not_told_to_take_over() {
    let answer = answer("u10");
    assert_eq!(answer.id, "follows-itself/own-address");
    assert_eq!(answer.repairs, ["meet-nodes"]);
}

#[test]
fn a_slot_move_in_the_line_before_is_the_cause() {
    let answer = answer("u11");
    assert_eq!((&*answer.id, answer.certainty), ("demoted/last-slot", Certainty::Shown));
    assert!(answer.why.proof[0].line.starts_with("Migrating slot 7"), "{answer:?}");
}

#[test]
fn slots_that_a_check_could_not_ask_about_are_not_given_away() {
    let answer = answer("u12");
    assert_eq!(answer.id, "owners.unreachable/not-reached");
    assert_eq!(answer.repairs, ["start-server", "meet-nodes"]);
}

#[test]
fn advice_that_can_cost_data_names_the_procedure_that_checks_first() {
    let repairs =
        |line: &str| read(format!("7:S 21 May 2025 19:06:01.458 # {line}")).answer.unwrap().repairs;
    let too_old = "Currently unable to failover: Disconnected from master for longer than allowed.";
    assert_eq!(repairs(too_old), ["start-server", "force-failover"]);
    let needless = "Unable to AUTH to MASTER: -ERR Client sent AUTH, but no password is set";
    assert_eq!(repairs(needless), ["repair-replication"]);
    assert_eq!(repairs("Marking node abc as failing (quorum reached)."), ["start-server"]);
    assert_eq!(repairs("[WARNING] The following slots are open: 7."), ["close-slot"]);
}

#[test]
fn startup_warnings_are_routine() {
    let report = read("1:M 21 May 2025 19:06:01.458 # WARNING overcommit_memory is set to 0!");
    assert_eq!(report.groups[0].weight, Weight::Routine);
}

#[test]
fn a_damaged_nodes_conf_is_not_reported_as_a_bug() {
    let stamp = "70:M 21 May 2025 19:06:01.458 #";
    let report = read(format!(
        "{stamp} oO0OoO0OoO0Oo Valkey is starting oO0OoO0OoO0Oo\n\
         === VALKEY BUG REPORT START: Cut & paste starting from here ===\n\
         {stamp} Guru Meditation: Unrecoverable error: corrupted cluster config file \"da05 1\". #cluster_legacy.c:1043\n"
    ));
    assert_eq!((answer_id(&report), report.also.len()), ("start.nodes-conf/line", 0));
}
