//! Your own last outage: a pasted `CLUSTER NODES` and what died in it, as a drill.
//!
//! Nobody has written a good run for it, so one is found: start what can be started; else let a replica take
//! over; else give the slots to somebody. The judge asks for no more than that run achieves.

use std::rc::Rc;

use slotscope_core::{
    cluster::nodes_conf::copied,
    sim::{self, Action, NodePlan, Plan, Runs},
    time::Instant,
};

use super::{
    Debrief, Drill, DrillError, DrillSession, Fault, Flaw, Machine, Messages, ObservedCluster as _,
    Requirement, Script, ServerNames, Source, Step, Story, Variant, aftermath, script::SERVERS_MAX,
};
use crate::{Lang, diagnose::cluster_summary};

/// The servers die when the application has written for a while.
const DIES: Instant = Instant::from_millis(20_000);
/// The alert comes when a failover with Redis' own node timeout of 15 seconds would be over.
const OPENS: Instant = Instant::from_millis(50_000);
/// A paste has to fit into a link, with the steps.
const PASTE_MAX: usize = 20_000;
/// A good run begins with a look.
const LOOK: &str = "app";
/// What a minute of looking costs while every write fails.
const LOOKING_ERRORS: u64 = 600;

/// What happened to somebody's cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outage {
    /// What `CLUSTER NODES` printed before, as it was pasted.
    pub nodes: String,
    /// What died, by the ports of [`servers`].
    pub died: Vec<u16>,
    /// Whether those cannot be started again.
    pub is_for_good: bool,
}

/// A server of a paste, for the question what died.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// Its port in the drill.
    pub port: u16,
    /// Its address, if that is not simply this port; else empty.
    pub name: String,
    /// The port of its master, if it is a replica.
    pub master: Option<u16>,
    /// Whether it was down already.
    pub is_down: bool,
}

/// The servers of a paste, and what there is to say about it.
///
/// # Errors
/// Why it is no cluster for a drill, as a sentence.
pub fn servers(paste: &str, lang: Lang) -> Result<(Vec<Candidate>, Vec<String>), DrillError> {
    let Paste { nodes, remarks, .. } = read(paste, lang)?;
    let candidate = |node: &NodePlan| Candidate {
        port: node.port,
        name: node.runs.own_name().unwrap_or_default().into(),
        master: node.master.and_then(|at| nodes.get(usize::from(at.0))).map(|master| master.port),
        is_down: is_down(node),
    };
    Ok((nodes.iter().map(candidate).collect(), remarks))
}

/// The ports in the drill of the servers that a word names, as the paste does: see [`ServerNames::find`].
///
/// # Errors
/// As [`servers`].
pub fn named(paste: &str, word: &str, lang: Lang) -> Result<Vec<u16>, DrillError> {
    Ok(ServerNames::find(&read(paste, lang)?.names, word))
}

/// The drill.
///
/// # Errors
/// As [`servers`]; or nothing that ran has died.
pub fn drill(outage: &Outage, lang: Lang) -> Result<Drill, DrillError> {
    let words = Messages(lang);
    let Paste { nodes, names, .. } = read(&outage.nodes, lang)?;
    let script = script(outage, &nodes).ok_or(DrillError::NothingDied(words))?;
    let script = Script { names, ..script };
    let source = Source::Own(outage.clone());
    let (variant, story, good) = (Variant::default(), Story::default(), Vec::new());
    let mut drill = Drill { source, variant, script, story, words, good, folder: None };
    let mut session = DrillSession::begin(Rc::new(drill.clone()))?;
    let seen = &session.desk.drill_world.seen;
    let error = seen.errors(OPENS.minus_ms(3000)).last().map(|(_, error)| format!("`{error}`"));
    let alert = match error {
        Some(_) => words.say("own-alert"),
        None => words.count("own-alert-over", seen.impact(DIES).errors),
    };
    drill.good = repair(&mut session, outage);
    let good = Debrief::of(session).own;
    let rules = &mut drill.script.rules;
    (rules.errors_max, rules.lost_max) =
        (good.findings.impact.errors + LOOKING_ERRORS, good.findings.impact.lost * 2);
    if good.judgement.flaws.iter().any(|flaw| matches!(flaw, Flaw::NoReplica(_))) {
        rules.needs.retain(|need| *need != Requirement::Replicas);
    }
    let typed = drill.good.iter().filter_map(|step| match step {
        Step::Line(line) => {
            Some(format!("`{line}`")).filter(|_| line != LOOK || drill.good.len() == 1)
        }
        Step::Wait(_) | Step::Hint | Step::Stage => None,
    });
    let mut way = vec![words.with("own-repair", &[("lines", &words.list(typed))])];
    way.extend(checks(&drill.good, words));
    let died = words.enumerate(&drill.script.culprits);
    let fate = words.say(if outage.is_for_good { "own-for-good" } else { "own-temporary" });
    let named = |node: &NodePlan| Some(format!("{} = {}", node.port, node.runs.own_name()?));
    let names = words.list(drill.script.plan.nodes.iter().filter_map(named));
    let names = (!names.is_empty()).then(|| words.with("own-names", &[("names", &names)]));
    drill.story = Story {
        title: words.say("own-title"),
        from: words.say("own-from"),
        alert,
        context: error.into_iter().chain([fate, words.say("own-settings")]).chain(names).collect(),
        hints: vec![words.say("own-hint-look"), words.say("own-hint-idea"), way.join(" ")],
        cause: vec![words.with("own-cause", &[("ports", &died)])],
        repair: way,
        ..Story::default()
    }
    .resolved(lang);
    Ok(drill)
}

/// The sentence that names the procedures behind the lines of a good run; `None` if it only looks.
fn checks(good: &[Step], words: Messages) -> Option<String> {
    let procedures = [
        ("start ", "start-server"),
        ("FORCE", "force-failover"),
        ("TAKEOVER", "takeover"),
        ("--cluster fix", "cover-slots"),
    ];
    let is_typed =
        |text| good.iter().any(|step| matches!(step, Step::Line(it) if it.contains(text)));
    let used = procedures.iter().filter(|(text, _)| is_typed(*text));
    let markers = words.enumerate(used.map(|(_, id)| format!("[repair:{id}]")));
    (!markers.is_empty()).then(|| words.with("own-repair-checks", &[("procedures", &markers)]))
}

/// The cluster in a paste.
struct Paste {
    nodes: Vec<NodePlan>,
    names: Vec<ServerNames>,
    remarks: Vec<String>,
}

fn read(paste: &str, lang: Lang) -> Result<Paste, DrillError> {
    let words = Messages(lang);
    if paste.len() > PASTE_MAX {
        return Err(DrillError::PasteTooLarge(words));
    }
    let found = copied::find(paste).map_err(|error| DrillError::InvalidPaste(lang, error))?;
    match found.nodes.len() {
        0 => Err(DrillError::NoNodes(words)),
        1..=SERVERS_MAX => {
            let remarks = cluster_summary::remarks(lang, &found.nodes, &found.remarks);
            let nodes = sim::machines(found.nodes.clone());
            let names = nodes.iter().filter_map(|node| {
                let Runs::Known(known) = &node.runs else { return None };
                let line = found.nodes.iter().find(|line| line.id.packed() == Some(known.id))?;
                Some(ServerNames::of(line, node.port, paste))
            });
            Ok(Paste { names: names.collect(), nodes, remarks })
        }
        _ => Err(DrillError::PasteTooLarge(words)),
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
    let mut script = Script::of(Plan { nodes: nodes.to_vec(), config, ..Plan::cluster(1, 1, 0) });
    (script.open, script.explained_in) = (OPENS, Some("09".into()));
    for node in nodes {
        let dies = outage.died.contains(&node.port) && !is_down(node);
        if dies {
            script.faults.push(Fault {
                at: DIES,
                action: Action::Kill(script.host(node.port)?),
                job: None,
            });
            script.culprits.push(node.port);
        }
        if is_down(node) || dies && outage.is_for_good {
            script.away.push((node.port, Instant::NEVER));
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

/// Repairs it, and tells how.
fn repair(session: &mut DrillSession, outage: &Outage) -> Vec<Step> {
    let script = session.drill().script.clone();
    let type_in = |session: &mut DrillSession, line: String| drop(session.take(Step::Line(line)));
    type_in(session, LOOK.into());
    for port in script.culprits.iter().filter(|_| !outage.is_for_good) {
        type_in(session, format!("start {port}"));
    }
    let masters = script.plan.nodes.iter().filter(|node| !node.slots.is_empty()).count();
    let voters = session.desk.drill_world.servers().iter().filter(|it| it.is_master()).count();
    let how = if 2 * voters > masters { "FORCE" } else { "TAKEOVER" };
    for port in script.ports() {
        let servers = session.desk.drill_world.servers();
        let views =
            || servers.iter().filter_map(|server| Some((server.port, server.view.as_ref()?)));
        let master =
            views().find(|(one, _)| *one == port).and_then(|(_, view)| view.myself().master);
        if master.is_some_and(|master| views().all(|(_, view)| view.id != master)) {
            type_in(session, format!("redis-cli -p {port} DBSIZE"));
            type_in(session, format!("redis-cli -p {port} CLUSTER FAILOVER {how}"));
        }
    }
    let found = aftermath::try_out(&mut session.desk.drill_world.clone(), true);
    let needs_fix = |flaw: &Flaw| matches!(flaw, Flaw::Uncovered(_) | Flaw::Open(_));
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
