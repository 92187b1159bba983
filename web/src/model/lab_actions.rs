//! The actions of the Lab, and the forms of those that need parameters.

use slotscope_core::sim::{Action, AppPlan, ClientPlan, HostIdx, NodePlan, Plan, pasted};

use super::{
    Page, Run,
    addresses::Addresses,
    lab::{AppForm, Goal, LabAction, Problem, Step},
};
use crate::{scene::Role, source::picture::Picture};

/// The actions on one server are in the column. Each other group is a menu.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ActionGroup {
    /// Actions on one server.
    #[default]
    Server,
    /// Changes of membership and slot ownership.
    Cluster,
    /// Network faults.
    Network,
    /// Applications.
    Apps,
    /// Directives and safety rules.
    Settings,
}

impl ActionGroup {
    /// All, in their order.
    pub const ALL: [Self; 5] =
        [Self::Server, Self::Cluster, Self::Network, Self::Apps, Self::Settings];

    /// The stable name that tests and messages use.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Server => "server",
            Self::Cluster => "cluster",
            Self::Network => "network",
            Self::Apps => "programs",
            Self::Settings => "settings",
        }
    }
}

/// The directives that the Lab can change, with the values that it accepts.
pub const SETTINGS: [(&str, FormField); 6] = [
    ("cluster-node-timeout", FormField::Number(100, 60_000)),
    ("cluster-require-full-coverage", FormField::Value(&["yes", "no"])),
    ("cluster-allow-reads-when-down", FormField::Value(&["no", "yes"])),
    ("cluster-migration-barrier", FormField::Number(0, 10)),
    ("cluster-replica-validity-factor", FormField::Number(0, 100)),
    ("cluster-replica-no-failover", FormField::Value(&["no", "yes"])),
];

/// An action that needs parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FormKind {
    /// Move slots from one master to another.
    Reshard,
    /// Start a manual failover.
    Failover,
    /// Add a node.
    AddNode,
    /// Remove a node.
    RemoveNode,
    /// Make a node a replica.
    Replicate,
    /// Start a cluster of another size.
    Size,
    /// Start a cluster from pasted `CLUSTER NODES` output.
    PastedCluster,
    /// Add latency to a link.
    Latency,
    /// Add packet loss to a link.
    PacketLoss,
    /// Cut a link in one direction.
    OneWay,
    /// Crash a machine that runs two servers.
    Machine,
    /// Crash a machine of a pasted cluster, with all its servers.
    PastedMachine,
    /// Start another application.
    App,
    /// Start named applications, or limit replication.
    Named(AppForm),
    /// Change the directive with this index in [`SETTINGS`].
    Setting(usize),
    /// Disable a safety rule.
    DisableRule,
}

impl FormKind {
    /// The name in message ids and test ids.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Reshard => "move",
            Self::Failover => "hand-over",
            Self::AddNode => "join",
            Self::RemoveNode => "leave",
            Self::Replicate => "follow",
            Self::Size => "size",
            Self::PastedCluster => "own",
            Self::Latency => "slow",
            Self::PacketLoss => "lossy",
            Self::OneWay => "one-way",
            Self::Machine => "machine",
            Self::PastedMachine => "own-machine",
            Self::App => "program",
            Self::Named(form) => form.id(),
            Self::Setting(_) => "setting",
            Self::DisableRule => "rule",
        }
    }
}

/// A field of a form. A form is displayed as a sentence with fields in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FormField {
    /// One of these servers.
    Server(Vec<u16>),
    /// A machine of a pasted cluster.
    Machine,
    /// A number in this inclusive range.
    Number(u32, u32),
    /// One of these choices, each labelled by the message `choice-<name>`.
    Choice(&'static [&'static str]),
    /// One of these literal values.
    Value(&'static [&'static str]),
    /// A safety rule.
    Rule,
}

const FAILOVER_MODES: &[&str] = &["with-master", "force", "takeover"];
const MIGRATION_MODES: &[&str] = &["at-once", "key-by-key"];
const ATOMIC_OPTION: &str = " --cluster-use-atomic-slot-migration";
const ROLES: &[&str] = &["as-master", "as-replica", "as-stranger"];
const KEYS: &[&str] = &["many-keys", "one-slot", "one-key"];
const WAITS: &[&str] = &["no-wait", "wait-1"];
const SCOPES: &[&str] = &["all-servers", "this-server"];

/// An open form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    /// Its action.
    pub kind: FormKind,
    /// The values of its fields.
    pub values: Vec<String>,
}

/// The result of submitting a form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Take these steps.
    Steps(Vec<Step>),
    /// Start a run with this plan, and take these steps in it.
    StepsInNewRun(Plan, Vec<Step>),
    /// Start a new cluster: the number of masters, and of replicas per master.
    NewCluster(u16, u16),
    /// Start a new cluster with these nodes.
    PastedCluster(Vec<NodePlan>),
    /// Replay the run without this safety rule.
    DisableRule(String),
}

impl Form {
    /// Opens a form with defaults that suit the cluster.
    #[must_use]
    pub fn new(asks: FormKind, page: &Page) -> Self {
        let (picture, machines) = (&page.run.picture, pasted_machines(page));
        let asks = if asks == FormKind::Machine && !machines.is_empty() {
            FormKind::PastedMachine
        } else {
            asks
        };
        let role = |at: HostIdx| page.run.scene.node(at).map(|node| node.role);
        let selected =
            page.run.selected.filter(|at| picture.present_hosts().any(|here| here == *at));
        let port =
            |at: Option<HostIdx>| at.map_or_else(String::new, |at| picture.port(at).to_string());
        let with =
            |wanted: Role| picture.present_hosts().filter(move |at| role(*at) == Some(wanted));
        let first = selected.or_else(|| picture.present_hosts().next());
        let other = |than: Option<HostIdx>, wanted: Option<Role>| {
            let fits = |at: &HostIdx| {
                Some(*at) != than && wanted.is_none_or(|wanted| role(*at) == Some(wanted))
            };
            // Prefer a node that is running.
            picture
                .present_hosts()
                .filter(fits)
                .max_by_key(|at| (picture.is_up(*at), core::cmp::Reverse(*at)))
        };
        let master = selected.filter(|at| role(*at) == Some(Role::Voter));
        let values = match asks {
            FormKind::Reshard => {
                let from = master.or_else(|| other(None, Some(Role::Voter)));
                let empty = with(Role::Empty).find(|at| page.run.require_member(*at).is_ok());
                let to = empty.or_else(|| other(from, Some(Role::Voter)));
                let slots = from.map_or(1, |from| page.run.slot_count(from).min(1000));
                let migration_mode = (page.run.setting("slotscope-like") == "valkey-9")
                    .then(|| MIGRATION_MODES[0].into());
                [slots.to_string(), port(from), port(to)]
                    .into_iter()
                    .chain(migration_mode)
                    .collect()
            }
            FormKind::Failover => {
                let replica = selected.filter(|at| role(*at) == Some(Role::Replica));
                let of_selected = with(Role::Replica)
                    .find(|at| page.run.scene.node(*at).is_some_and(|n| n.master == selected));
                let any = with(Role::Replica).next();
                vec![port(replica.or(of_selected).or(any)), FAILOVER_MODES[0].into()]
            }
            FormKind::AddNode => {
                vec![
                    page.run.next_port().to_string(),
                    ROLES[if page.run.scene.voters == 0 { 2 } else { 0 }].into(),
                ]
            }
            FormKind::RemoveNode => {
                // Do not default to a selected master that owns slots.
                let gone = selected.filter(|at| role(*at) != Some(Role::Voter));
                let gone = gone.or_else(|| picture.present_hosts().last());
                vec![port(gone), port(other(gone, Some(Role::Voter)))]
            }
            FormKind::Replicate => {
                let replica = selected
                    .or_else(|| with(Role::Empty).chain(with(Role::Replica)).next())
                    .or(first);
                let old = replica.and_then(|at| page.run.scene.node(at)?.master);
                vec![port(replica), port(other(old.or(replica), Some(Role::Voter)))]
            }
            FormKind::Named(form) => form.fields().iter().map(|it| it.1.into()).collect(),
            FormKind::Size => vec!["3".into(), "1".into()],
            FormKind::PastedCluster => vec![page.pasted_nodes.clone()],
            FormKind::DisableRule => vec!["no-quorum".into()],
            FormKind::Latency => vec![port(first), port(other(first, None)), "500".into()],
            FormKind::PacketLoss => vec![port(first), port(other(first, None)), "30".into()],
            FormKind::OneWay => vec![port(first), port(other(first, None))],
            FormKind::Machine => vec![port(first), port(other(first, Some(Role::Voter)))],
            FormKind::PastedMachine => {
                let chosen = machines.iter().find(|(_, on)| on.iter().any(|at| Some(*at) == first));
                vec![chosen.or(machines.first()).map(|(name, _)| name.clone()).unwrap_or_default()]
            }
            FormKind::App => vec!["100".into(), KEYS[0].into(), WAITS[1].into()],
            FormKind::Setting(at) => {
                let name = SETTINGS[at.min(SETTINGS.len() - 1)].0;
                vec![suggested_value(page.run.setting(name)), SCOPES[0].into()]
            }
        };
        Self { kind: asks, values }
    }

    /// The fields, with the values that they accept.
    #[must_use]
    pub fn fields(&self, page: &Page) -> Vec<FormField> {
        let all = || {
            FormField::Server(
                page.run.picture.present_hosts().map(|at| page.run.picture.port(at)).collect(),
            )
        };
        let with = |roles: &[Role]| {
            let nodes = page.run.scene.nodes.iter().filter(|node| !node.is_removed);
            FormField::Server(nodes.filter(|n| roles.contains(&n.role)).map(|n| n.port).collect())
        };
        match self.kind {
            FormKind::Reshard => vec![
                FormField::Number(
                    1,
                    self.host(page, 1).map_or(16_384, |from| page.run.slot_count(from).max(1)),
                ),
                with(&[Role::Voter]),
                with(&[Role::Voter, Role::Empty]),
                FormField::Choice(MIGRATION_MODES),
            ],
            FormKind::Failover => vec![with(&[Role::Replica]), FormField::Choice(FAILOVER_MODES)],
            FormKind::AddNode => vec![FormField::Number(1, 55_535), FormField::Choice(ROLES)],
            FormKind::RemoveNode => vec![all(), with(&[Role::Voter])],
            FormKind::Replicate => vec![all(), with(&[Role::Voter])],
            FormKind::Size => vec![FormField::Number(1, 50), FormField::Number(0, 3)],
            FormKind::Named(form) => form.fields().into_iter().map(|(field, _)| field).collect(),
            FormKind::PastedCluster => Vec::new(),
            FormKind::DisableRule => vec![FormField::Rule],
            FormKind::PastedMachine => vec![FormField::Machine],
            FormKind::Latency => vec![all(), all(), FormField::Number(0, 10_000)],
            FormKind::PacketLoss => vec![all(), all(), FormField::Number(0, 100)],
            FormKind::OneWay | FormKind::Machine => vec![all(), all()],
            FormKind::App => {
                vec![
                    FormField::Number(5, 10_000),
                    FormField::Choice(KEYS),
                    FormField::Choice(WAITS),
                ]
            }
            FormKind::Setting(at) => {
                vec![
                    SETTINGS[at.min(SETTINGS.len() - 1)].1.clone(),
                    FormField::Choice(if page.run.selected.is_some() {
                        SCOPES
                    } else {
                        &SCOPES[..1]
                    }),
                ]
            }
        }
    }

    /// Validates the values, and turns them into an outcome.
    ///
    /// # Errors
    /// The action cannot work with these values, or in this state of the cluster.
    pub fn outcome(&self, page: &Page) -> Result<Outcome, Problem> {
        let run = &page.run;
        run.obstacle(LabAction::Form(self.kind), None).map_or(Ok(()), Err)?;
        self.check_fields(page)?;
        let number = |at| self.text(at).parse::<u16>().map_err(|_| Problem::Unreadable);
        let pair = |at| match (self.host(page, at)?, self.host(page, at + 1)?) {
            (a, b) if a == b => Err(Problem::SameServer),
            pair => Ok(pair),
        };
        let apply = |action| vec![Step::Apply(vec![action])];
        Ok(Outcome::Steps(match self.kind {
            FormKind::Named(form) => return form.outcome(&self.values, run),
            FormKind::Size => return Ok(Outcome::NewCluster(number(0)?, number(1)?)),
            FormKind::PastedCluster => {
                return parse_pasted_nodes(self.text(0))
                    .map(Outcome::PastedCluster)
                    .ok_or(Problem::Unreadable);
            }
            FormKind::DisableRule => return Ok(Outcome::DisableRule(self.text(0).into())),
            FormKind::Reshard => {
                let (from, to) = pair(1)?;
                let options = if self.text(3) == MIGRATION_MODES[0] { ATOMIC_OPTION } else { "" };
                vec![run.reshard_step(from, to, number(0)?.into(), options)?]
            }
            FormKind::Failover => fail_over(run, self.host(page, 0)?, self.text(1))?,
            FormKind::AddNode => add_node(run, number(0)?, self.text(1))?,
            FormKind::RemoveNode => pair(0).and_then(|(from, to)| run.remove_steps(from, to))?,
            FormKind::Replicate => {
                let (replica, master) = pair(0)?;
                run.require_member(replica)?;
                if run.slot_count(replica) > 0 {
                    return Err(Problem::OwnsSlots(replica));
                }
                apply(command(replica, &format!("CLUSTER REPLICATE @{master}")))
            }
            FormKind::Latency => {
                let (a, b) = pair(0)?;
                apply(Action::Latency(a, b, u32::from(number(2)?) * 1000))
            }
            FormKind::PacketLoss => {
                let (a, b) = pair(0)?;
                apply(Action::Loss(a, b, number(2)? * 10))
            }
            FormKind::OneWay => pair(0).map(|(a, b)| apply(Action::Cut(a, b)))?,
            FormKind::Machine => crash(&run.picture, &<[_; 2]>::from(pair(0)?))?,
            FormKind::PastedMachine => {
                let machine = pasted_machines(page).into_iter().find(|it| it.0 == self.text(0));
                crash(&run.picture, &machine.ok_or(Problem::NoServer)?.1)?
            }
            FormKind::App => {
                apply(Action::App(application(page, number(0)?.into(), self.text(1), self.text(2))))
            }
            FormKind::Setting(at) => {
                let name = SETTINGS.get(at).ok_or(Problem::Unreadable)?.0;
                let only = run.selected.filter(|_| self.text(1) == "this-server");
                configure(run, only, &format!("CONFIG SET {name} {}", self.text(0)))?
            }
        }))
    }

    fn check_fields(&self, page: &Page) -> Result<(), Problem> {
        for (at, field) in self.fields(page).into_iter().enumerate() {
            let text = self.text(at);
            if let FormField::Number(min, max) = field
                && !text.parse().is_ok_and(|n: u32| (min..=max).contains(&n))
            {
                return Err(Problem::OutOfRange(min, max));
            }
            // Roles can change while the form is open.
            if let FormField::Server(ports) = field
                && !text.parse().is_ok_and(|port| ports.contains(&port))
            {
                return Err(Problem::NoServer);
            }
        }
        Ok(())
    }

    fn text(&self, at: usize) -> &str {
        self.values.get(at).map_or("", |value| value.trim())
    }

    fn host(&self, page: &Page, at: usize) -> Result<HostIdx, Problem> {
        let port = self.text(at).parse().ok();
        port.and_then(|port| page.run.picture.by_port(port)).ok_or(Problem::NoServer)
    }
}

/// The opposite of a switch, or the current number.
fn suggested_value(current: String) -> String {
    match current.as_str() {
        "yes" => "no".into(),
        "no" => "yes".into(),
        _ => current,
    }
}

fn command(host: HostIdx, line: &str) -> Action {
    Action::Command(host, line.split(' ').map(Into::into).collect())
}

fn fail_over(run: &Run, replica: HostIdx, mode: &str) -> Result<Vec<Step>, Problem> {
    run.require_responsive(replica)?;
    let line = match mode {
        "force" => "CLUSTER FAILOVER FORCE",
        "takeover" => "CLUSTER FAILOVER TAKEOVER",
        _ => {
            let master = run.scene.node(replica).and_then(|node| node.master);
            master.map_or(Ok(()), |master| run.require_responsive(master))?;
            "CLUSTER FAILOVER"
        }
    };
    Ok(vec![Step::Apply(vec![command(replica, line)]), Step::Await(Goal::Promoted(replica))])
}

fn add_node(run: &Run, port: u16, role: &str) -> Result<Vec<Step>, Problem> {
    if run.picture.by_port(port).is_some() {
        return Err(Problem::PortTaken);
    }
    let mut steps = vec![Step::Apply(vec![Action::Add(port)])];
    if role != "as-stranger" {
        run.cluster_obstacle().map_or(Ok(()), Err)?;
        steps.extend(
            run.join_steps(port, if role == "as-replica" { " --cluster-slave" } else { "" }),
        );
    }
    Ok(steps)
}

/// Sends a command to one server, or to all that answer.
fn configure(run: &Run, only: Option<HostIdx>, line: &str) -> Result<Vec<Step>, Problem> {
    let chosen = run.picture.present_hosts().filter(|at| only.is_none_or(|only| only == *at));
    let targets = chosen.filter(|at| run.require_responsive(*at).is_ok());
    let commands: Vec<Action> = targets.map(|at| command(at, line)).collect();
    if commands.is_empty() {
        run.require_responsive(only.unwrap_or(HostIdx(0)))?;
    }
    Ok(vec![Step::Apply(commands)])
}

/// Kills the servers at the same instant.
fn crash(picture: &Picture, servers: &[HostIdx]) -> Result<Vec<Step>, Problem> {
    let running = servers.iter().copied().filter(|at| picture.is_up(*at));
    let kills: Vec<Action> = running.map(Action::Kill).collect();
    match servers.first() {
        Some(first) if kills.is_empty() => Err(Problem::Down(*first)),
        _ => Ok(vec![Step::Apply(kills)]),
    }
}

/// The plan of a new application: how often it writes, to which keys, and whether it waits for a
/// replica.
fn application(page: &Page, every_ms: u32, keys: &str, wait: &str) -> AppPlan {
    let tag = (keys != "many-keys").then(|| format!("app{}", page.run.picture.ledgers.len() + 1));
    let keys = if keys == "one-key" { 1 } else { 100 };
    let client = ClientPlan { every_us: every_ms * 1000, keys, timeout_ms: 1000 };
    AppPlan { client, tag, wait: u8::from(wait == "wait-1") }
}

/// The nodes of a pasted cluster.
fn parse_pasted_nodes(text: &str) -> Option<Vec<NodePlan>> {
    pasted(text).ok().filter(|nodes| !nodes.is_empty())
}

impl Run {
    /// The value of a directive on the selected server, or on the first that runs.
    #[must_use]
    pub fn setting(&self, name: &str) -> String {
        let world = self.sim.world();
        let value = |host| match world.directives(host) {
            Some(config) => config.value(name),
            None => world.directives_on_disk(host)?.value(name),
        };
        self.console_node().and_then(value).unwrap_or_default()
    }
}

/// The choices of a [`FormField::Machine`], each with its servers.
#[must_use]
pub fn pasted_machines(page: &Page) -> Vec<(String, Vec<HostIdx>)> {
    Addresses::new(&page.run.picture, &page.pasted_nodes).machines(&page.run.picture)
}

/// The default value of a directive.
#[must_use]
pub fn default_setting(name: &str) -> String {
    slotscope_core::config::Config::default().value(name).unwrap_or_default()
}

/// Whether a node has no peers, so that removing it is harmless.
#[must_use]
pub fn has_no_peers(picture: &Picture, at: HostIdx) -> bool {
    picture.view(at).is_some_and(|view| view.peers.len() <= 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ConsoleMsg, Msg, Settings};

    /// The defaults are those of `redis.conf`, and a value is the server's, however it was set.
    #[test]
    fn settings_show_what_a_server_has_beside_the_default() {
        assert_eq!(
            SETTINGS.map(|(name, _)| default_setting(name)),
            ["15000", "yes", "no", "1", "10", "no"]
        );
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::UrlChanged("#/lab".into()));
        let line = "redis-cli -p 7001 config set cluster-node-timeout 1234";
        page.update(Msg::Console(ConsoleMsg::Run(line.into())));
        assert_eq!(page.run.setting("cluster-node-timeout"), "1234");
        page.update(Msg::NodeClicked(HostIdx(2)));
        assert_eq!(page.run.setting("cluster-node-timeout"), "5000");
    }
}
