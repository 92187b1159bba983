//! Generates a drill from a pasted `CLUSTER NODES` and a list of the servers that died.
//!
//! The model solution is generated too: start the servers that can be started, or else promote a
//! replica, or else reassign the slots. The judge demands no more than that solution achieves.

use std::rc::Rc;

use slotscope_core::{
    cluster::nodes_conf::copied,
    sim::{self, Action, NodePlan, Plan, Runs},
    time::Instant,
};

use super::{
    Debrief, Drill, DrillError, DrillSession, Fault, Flaw, Machine, Messages, ObservedCluster as _,
    Requirement, Script, ServerNames, Source, Step, Story, Variant, outcome, script::SERVERS_MAX,
};
use crate::{Lang, diagnose::cluster_summary};

/// The servers die when the application has written for a while.
const FAILURE_AT: Instant = Instant::from_millis(20_000);
/// The alert comes when a failover with Redis' own node timeout of 15 seconds would be over.
const ALERT_AT: Instant = Instant::from_millis(50_000);
/// A paste has to fit into a link, with the steps.
const PASTE_MAX: usize = 20_000;
/// The model solution begins by inspecting the application.
const FIRST_COMMAND: &str = "app";
/// The number of writes that fail during one minute of diagnosis in a full outage.
const DIAGNOSIS_ERRORS: u64 = 600;

/// An outage of the user's own cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outage {
    /// The pasted output of `CLUSTER NODES` from before the outage.
    pub nodes: String,
    /// The servers that died, by their ports in [`servers`].
    pub died: Vec<u16>,
    /// Whether the dead servers cannot be started again.
    pub is_permanent: bool,
}

/// A pasted server that the user can mark as dead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// Its port in the drill.
    pub port: u16,
    /// Its original address; empty if the port alone identifies it.
    pub name: String,
    /// The port of its master, if it is a replica.
    pub master: Option<u16>,
    /// Whether it was down already.
    pub is_down: bool,
}

/// The servers in a paste, and remarks about the paste.
///
/// # Errors
/// If the paste is too large, or does not describe one cluster.
pub fn servers(paste: &str, lang: Lang) -> Result<(Vec<Candidate>, Vec<String>), DrillError> {
    let Paste { nodes, remarks, .. } = parse_paste(paste, lang)?;
    let candidate = |node: &NodePlan| Candidate {
        port: node.port,
        name: node.runs.own_name().unwrap_or_default().into(),
        master: node.master.and_then(|at| nodes.get(usize::from(at.0))).map(|master| master.port),
        is_down: is_down(node),
    };
    Ok((nodes.iter().map(candidate).collect(), remarks))
}

/// The drill ports of the pasted servers with this name: see [`ServerNames::find`].
///
/// # Errors
/// As [`servers`].
pub fn find_servers(paste: &str, word: &str, lang: Lang) -> Result<Vec<u16>, DrillError> {
    Ok(ServerNames::find(&parse_paste(paste, lang)?.names, word))
}

/// Generates the drill.
///
/// # Errors
/// As [`servers`], or if no running server died.
pub fn drill(outage: &Outage, lang: Lang) -> Result<Drill, DrillError> {
    let messages = Messages(lang);
    let Paste { nodes, names, .. } = parse_paste(&outage.nodes, lang)?;
    let script = script(outage, &nodes).ok_or(DrillError::NothingDied(messages))?;
    let script = Script { names, ..script };
    let source = Source::Pasted(outage.clone());
    let (variant, story, good) = (Variant::default(), Story::default(), Vec::new());
    let mut drill =
        Drill { source, variant, script, story, messages, solution: good, folder: None };
    let mut session = DrillSession::start(Rc::new(drill.clone()))?;
    let monitoring = &session.state.drill_world.monitoring;
    let error =
        monitoring.errors(ALERT_AT.minus_ms(3000)).last().map(|(_, error)| format!("`{error}`"));
    let alert = match error {
        Some(_) => messages.text("own-alert"),
        None => messages.count("own-alert-over", monitoring.impact(FAILURE_AT).errors),
    };
    drill.solution = repair(&mut session, outage);
    let good = Debrief::new(session).outcome;
    let rules = &mut drill.script.rules;
    (rules.errors_max, rules.lost_max) =
        (good.findings.impact.errors + DIAGNOSIS_ERRORS, good.findings.impact.lost * 2);
    if good.judgement.flaws.iter().any(|flaw| matches!(flaw, Flaw::NoReplica(_))) {
        rules.requirements.retain(|need| *need != Requirement::Replicas);
    }
    let typed = drill.solution.iter().filter_map(|step| match step {
        Step::Line(line) => {
            Some(format!("`{line}`")).filter(|_| line != FIRST_COMMAND || drill.solution.len() == 1)
        }
        Step::Wait(_) | Step::Hint | Step::Stage => None,
    });
    let mut repair_text =
        vec![messages.format("own-repair", &[("lines", &messages.join_phrases(typed))])];
    repair_text.extend(procedures_note(&drill.solution, messages));
    let died = messages.join_names(&drill.script.culprits);
    let prognosis =
        messages.text(if outage.is_permanent { "own-permanent" } else { "own-temporary" });
    let named = |node: &NodePlan| Some(format!("{} = {}", node.port, node.runs.own_name()?));
    let names = messages.join_phrases(drill.script.plan.nodes.iter().filter_map(named));
    let names = (!names.is_empty()).then(|| messages.format("own-names", &[("names", &names)]));
    drill.story = Story {
        title: messages.text("own-title"),
        sender: messages.text("own-from"),
        alert,
        context: error
            .into_iter()
            .chain([prognosis, messages.text("own-settings")])
            .chain(names)
            .collect(),
        hints: vec![
            messages.text("own-hint-look"),
            messages.text("own-hint-idea"),
            repair_text.join(" "),
        ],
        cause: vec![messages.format("own-cause", &[("ports", &died)])],
        repair: repair_text,
        ..Story::default()
    }
    .resolve_procedures(lang);
    Ok(drill)
}

/// The sentence that names the repair procedures of a solution; `None` if the solution changes
/// nothing.
fn procedures_note(good: &[Step], messages: Messages) -> Option<String> {
    let procedures = [
        ("start ", "start-server"),
        ("FORCE", "force-failover"),
        ("TAKEOVER", "takeover"),
        ("--cluster fix", "cover-slots"),
    ];
    let is_typed =
        |text| good.iter().any(|step| matches!(step, Step::Line(line) if line.contains(text)));
    let used = procedures.iter().filter(|(text, _)| is_typed(*text));
    let markers = messages.join_names(used.map(|(_, id)| format!("[repair:{id}]")));
    (!markers.is_empty()).then(|| messages.format("own-repair-checks", &[("procedures", &markers)]))
}

/// The cluster in a paste.
struct Paste {
    nodes: Vec<NodePlan>,
    names: Vec<ServerNames>,
    remarks: Vec<String>,
}

fn parse_paste(paste: &str, lang: Lang) -> Result<Paste, DrillError> {
    let messages = Messages(lang);
    if paste.len() > PASTE_MAX {
        return Err(DrillError::PasteTooLarge(messages));
    }
    let found = copied::find(paste).map_err(|error| DrillError::InvalidPaste(lang, error))?;
    match found.nodes.len() {
        0 => Err(DrillError::NoNodes(messages)),
        1..=SERVERS_MAX => {
            let remarks = cluster_summary::describe_remarks(lang, &found.nodes, &found.remarks);
            let nodes = sim::machines(found.nodes.clone());
            let names = nodes.iter().filter_map(|node| {
                let Runs::Known(known) = &node.runs else { return None };
                let line = found.nodes.iter().find(|line| line.id.packed() == Some(known.id))?;
                Some(ServerNames::new(line, node.port, paste))
            });
            Ok(Paste { names: names.collect(), nodes, remarks })
        }
        _ => Err(DrillError::PasteTooLarge(messages)),
    }
}

/// `10.0.0.2` of `10.0.0.2:6379`.
fn machine_of(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(host, _)| host)
}

fn is_down(node: &NodePlan) -> bool {
    matches!(&node.runs, Runs::Known(known) if known.is_down())
}

fn script(outage: &Outage, nodes: &[NodePlan]) -> Option<Script> {
    let config = vec![("appendonly".into(), "yes".into())];
    let mut script = Script::new(Plan { nodes: nodes.to_vec(), config, ..Plan::cluster(1, 1, 0) });
    (script.alert_at, script.explained_in) = (ALERT_AT, Some("09".into()));
    for node in nodes {
        let dies = outage.died.contains(&node.port) && !is_down(node);
        if dies {
            script.faults.push(Fault {
                at: FAILURE_AT,
                operation: Action::Kill(script.host(node.port)?).into(),
                job: None,
            });
            script.culprits.push(node.port);
        }
        if is_down(node) || dies && outage.is_permanent {
            script.unreachable.push((node.port, Instant::NEVER));
        }
        if let Some(name) = node.runs.own_name().map(machine_of) {
            match script.machines.iter_mut().find(|machine| machine.name == name) {
                Some(machine) => machine.ports.push(node.port),
                None => script.machines.push(Machine { name: name.into(), ports: vec![node.port] }),
            }
        }
    }
    (!script.faults.is_empty()).then_some(script)
}

/// Repairs the cluster, and returns the steps.
fn repair(session: &mut DrillSession, outage: &Outage) -> Vec<Step> {
    let script = session.drill().script.clone();
    let type_in =
        |session: &mut DrillSession, line: String| drop(session.execute(Step::Line(line)));
    type_in(session, FIRST_COMMAND.into());
    for port in script.culprits.iter().filter(|_| !outage.is_permanent) {
        type_in(session, format!("start {port}"));
    }
    let masters = script.plan.nodes.iter().filter(|node| !node.slots.is_empty()).count();
    let voters =
        session.state.drill_world.servers().iter().filter(|server| server.is_master()).count();
    let mode = if 2 * voters > masters { "FORCE" } else { "TAKEOVER" };
    for port in script.ports() {
        let servers = session.state.drill_world.servers();
        let views =
            || servers.iter().filter_map(|server| Some((server.port, server.view.as_ref()?)));
        let master =
            views().find(|(other, _)| *other == port).and_then(|(_, view)| view.myself().master);
        if master.is_some_and(|master| views().all(|(_, view)| view.id != master)) {
            type_in(session, format!("redis-cli -p {port} DBSIZE"));
            type_in(session, format!("redis-cli -p {port} CLUSTER FAILOVER {mode}"));
        }
    }
    let found = outcome::close_alert(&mut session.state.drill_world.clone(), true);
    let needs_fix = |flaw: &Flaw| matches!(flaw, Flaw::Uncovered(_) | Flaw::OpenSlot(_));
    let entry = found.findings.servers.iter().find(|server| server.view.is_some());
    if let Some(entry) = entry.filter(|_| found.judgement.flaws.iter().any(needs_fix)) {
        let options = "--cluster-fix-with-unreachable-masters --cluster-yes";
        type_in(
            session,
            format!("yes yes | redis-cli --cluster fix 127.0.0.1:{} {options}", entry.port),
        );
    }
    session.recording(false).steps
}
