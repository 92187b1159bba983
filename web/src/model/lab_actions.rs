//! The actions of the Lab, and the forms of those that need parameters.

use slotscope_core::sim::{Action, AppPlan, ClientPlan, HostIdx, NodePlan, pasted};

use super::{Page, Run, addresses::Addresses, quick_actions::address};
use crate::{scene::Role, source::picture::Picture};

/// Actions are grouped, so that at most six are shown at a time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ActionGroup {
    /// Actions on one server.
    #[default]
    Server,
    /// Changes of membership and slot ownership.
    Cluster,
    /// Network faults.
    Network,
    /// Applications that write.
    Apps,
    /// Directives.
    Settings,
    /// Safety rules of the protocol, and its invariants.
    Rules,
}

impl ActionGroup {
    /// All, in their order.
    pub const ALL: [Self; 6] =
        [Self::Server, Self::Cluster, Self::Network, Self::Apps, Self::Settings, Self::Rules];

    /// The stable name that tests and messages use.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Server => "server",
            Self::Cluster => "cluster",
            Self::Network => "network",
            Self::Apps => "programs",
            Self::Settings => "settings",
            Self::Rules => "rules",
        }
    }
}

/// The directives that the Lab can change, with values that demonstrate their effect.
pub const SETTINGS: [(&str, &[&str]); 6] = [
    ("cluster-node-timeout", &["1000", "2000", "5000", "15000"]),
    ("cluster-require-full-coverage", &["yes", "no"]),
    ("cluster-allow-reads-when-down", &["no", "yes"]),
    ("cluster-migration-barrier", &["1", "2", "0"]),
    ("cluster-replica-validity-factor", &["10", "0", "1"]),
    ("cluster-replica-no-failover", &["no", "yes"]),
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
const ROLES: &[&str] = &["as-replica", "as-master", "as-stranger"];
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
    /// Apply these actions at the same instant.
    Apply(Vec<Action>),
    /// Start a new cluster: the number of masters, and of replicas per master.
    NewCluster(u16, u16),
    /// Start a new cluster with these nodes.
    PastedCluster(Vec<NodePlan>),
    /// Replay the run without this safety rule.
    DisableRule(String),
    /// A field has an invalid value.
    Invalid,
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
                let to = other(from, Some(Role::Empty)).or_else(|| other(from, Some(Role::Voter)));
                let migration_mode = (page.run.setting("slotscope-like") == "valkey-9")
                    .then(|| MIGRATION_MODES[0].into());
                ["1000".into(), port(from), port(to)].into_iter().chain(migration_mode).collect()
            }
            FormKind::Failover => {
                let replica = selected.filter(|at| role(*at) == Some(Role::Replica));
                let of_selected = with(Role::Replica)
                    .find(|at| page.run.scene.node(*at).is_some_and(|n| n.master == selected));
                let any = with(Role::Replica).next();
                vec![port(replica.or(of_selected).or(any)), FAILOVER_MODES[0].into()]
            }
            FormKind::AddNode => {
                let taken =
                    picture.present_hosts().map(|at| picture.port(at)).max().unwrap_or(6999);
                vec![(taken + 1).to_string(), ROLES[0].into()]
            }
            FormKind::RemoveNode => {
                // Do not default to a selected master that owns slots.
                let gone = selected.filter(|at| role(*at) != Some(Role::Voter));
                let gone = gone.or_else(|| picture.present_hosts().last());
                vec![port(gone), port(other(gone, Some(Role::Voter)))]
            }
            FormKind::Replicate => {
                let replica = selected.or_else(|| with(Role::Empty).next()).or(first);
                vec![port(replica), port(other(replica, Some(Role::Voter)))]
            }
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
                let (name, values) = SETTINGS[at.min(SETTINGS.len() - 1)];
                let now = page.run.setting(name);
                let next = values.iter().find(|value| **value != now).unwrap_or(&values[0]);
                vec![(*next).to_string(), SCOPES[0].into()]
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
                FormField::Number(1, 16_384),
                with(&[Role::Voter]),
                with(&[Role::Voter, Role::Empty]),
                FormField::Choice(MIGRATION_MODES),
            ],
            FormKind::Failover => vec![with(&[Role::Replica]), FormField::Choice(FAILOVER_MODES)],
            FormKind::AddNode => vec![FormField::Number(1, 55_535), FormField::Choice(ROLES)],
            FormKind::RemoveNode => vec![all(), with(&[Role::Voter])],
            FormKind::Replicate => vec![all(), with(&[Role::Voter])],
            FormKind::Size => vec![FormField::Number(1, 50), FormField::Number(0, 3)],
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
                    FormField::Value(SETTINGS[at.min(SETTINGS.len() - 1)].1),
                    FormField::Choice(SCOPES),
                ]
            }
        }
    }

    /// Validates the values, and turns them into an outcome.
    #[must_use]
    pub fn outcome(&self, page: &Page) -> Outcome {
        self.parse(page).unwrap_or(Outcome::Invalid)
    }

    fn parse(&self, page: &Page) -> Option<Outcome> {
        let picture = &page.run.picture;
        let text = |at: usize| self.values.get(at).map(|value| value.trim());
        let fields = self.fields(page);
        let number = |at: usize| {
            let FormField::Number(min, max) = *fields.get(at)? else { return None };
            text(at)?.parse::<u32>().ok().filter(|n| (min..=max).contains(n))
        };
        let port = |at: usize| u16::try_from(text(at)?.parse::<u32>().ok()?).ok();
        let host = |at: usize| picture.by_port(port(at)?);
        let two = || Some((host(0)?, host(1)?)).filter(|(a, b)| a != b);
        let split_args = |line: String| line.split(' ').map(Into::into).collect::<Vec<String>>();
        Some(match self.kind {
            FormKind::Reshard => {
                let (from, to) = port(1).zip(port(2)).filter(|(from, to)| from != to)?;
                let migration_mode =
                    if text(3) == Some(MIGRATION_MODES[0]) { ATOMIC_OPTION } else { "" };
                Outcome::Apply(vec![Action::Manage(split_args(format!(
                    "reshard {} --cluster-from {from} --cluster-to {to} --cluster-slots {} \
                     --cluster-yes{migration_mode}",
                    address(to),
                    number(0)?
                )))])
            }
            FormKind::Failover => {
                let mode = match text(1)? {
                    "force" => " FORCE",
                    "takeover" => " TAKEOVER",
                    _ => "",
                };
                let line = split_args(format!("CLUSTER FAILOVER{mode}"));
                Outcome::Apply(vec![Action::Command(host(0)?, line)])
            }
            FormKind::AddNode => {
                let port = u16::try_from(number(0)?).ok()?;
                if picture.by_port(port).is_some() {
                    return None;
                }
                let member = page.run.member_port().filter(|_| text(1) != Some("as-stranger"));
                let slave = if text(1) == Some("as-replica") { " --cluster-slave" } else { "" };
                let join = member.map(|member| {
                    let line = format!("add-node {} {}{slave}", address(port), address(member));
                    Action::Manage(split_args(line))
                });
                Outcome::Apply(core::iter::once(Action::Add(port)).chain(join).collect())
            }
            FormKind::RemoveNode => remove_node(page, host(0)?, host(1)?)?,
            FormKind::Replicate => {
                let (replica, master) = two()?;
                let line = split_args(format!("CLUSTER REPLICATE @{master}"));
                Outcome::Apply(vec![Action::Command(replica, line)])
            }
            FormKind::Size => Outcome::NewCluster(
                u16::try_from(number(0)?).ok()?,
                u16::try_from(number(1)?).ok()?,
            ),
            FormKind::PastedCluster => Outcome::PastedCluster(parse_pasted_nodes(text(0)?)?),
            FormKind::DisableRule => Outcome::DisableRule(text(0)?.into()),
            FormKind::Latency => {
                let (a, b) = two()?;
                Outcome::Apply(vec![Action::Latency(a, b, number(2)? * 1000)])
            }
            FormKind::PacketLoss => {
                let (a, b) = two()?;
                Outcome::Apply(vec![Action::Loss(a, b, u16::try_from(number(2)? * 10).ok()?)])
            }
            FormKind::OneWay => {
                let (a, b) = two()?;
                Outcome::Apply(vec![Action::Cut(a, b)])
            }
            FormKind::Machine => crash(picture, &<[_; 2]>::from(two()?)),
            FormKind::PastedMachine => crash(
                picture,
                &pasted_machines(page).iter().find(|(name, _)| Some(&**name) == text(0))?.1,
            ),
            FormKind::App => {
                Outcome::Apply(vec![Action::App(application(page, number(0)?, text(1), text(2)))])
            }
            FormKind::Setting(at) => {
                let (name, values) = SETTINGS.get(at)?;
                let value = values.iter().find(|value| Some(**value) == text(0))?;
                let line = split_args(format!("CONFIG SET {name} {value}"));
                let only = page.run.selected.filter(|_| text(1) == Some("this-server"));
                let targets: Vec<HostIdx> = match only {
                    Some(only) => vec![only],
                    None => picture.present_hosts().filter(|at| picture.is_up(*at)).collect(),
                };
                let set = |at| Action::Command(at, line.clone());
                Outcome::Apply(targets.into_iter().map(set).collect())
            }
        })
    }
}

/// Kills the servers at the same instant.
fn crash(picture: &Picture, servers: &[HostIdx]) -> Outcome {
    Outcome::Apply(
        servers.iter().copied().filter(|at| picture.is_up(*at)).map(Action::Kill).collect(),
    )
}

/// The plan of a new application: how often it writes, to which keys, and whether it waits for a
/// replica.
fn application(page: &Page, every_ms: u32, keys: Option<&str>, wait: Option<&str>) -> AppPlan {
    let tag =
        (keys != Some("many-keys")).then(|| format!("app{}", page.run.picture.ledgers.len() + 1));
    let keys = if keys == Some("one-key") { 1 } else { 100 };
    let client = ClientPlan { every_us: every_ms * 1000, keys, timeout_ms: 1000 };
    AppPlan { client, tag, wait: u8::from(wait == Some("wait-1")) }
}

/// The nodes of a pasted cluster.
fn parse_pasted_nodes(text: &str) -> Option<Vec<NodePlan>> {
    pasted(text).ok().filter(|nodes| !nodes.is_empty())
}

/// Removes a node: first moves its slots, then makes the cluster forget it.
fn remove_node(page: &Page, removed: HostIdx, recipient: HostIdx) -> Option<Outcome> {
    let (port, to) = (page.run.picture.port(removed), page.run.picture.port(recipient));
    if removed == recipient {
        return None;
    }
    let owned = |segment: &&crate::scene::Segment| segment.owner == Some(removed);
    let slots: u32 =
        page.run.scene.ruler.iter().filter(owned).map(crate::scene::Segment::len).sum();
    let mut line = String::new();
    if slots > 0 {
        line = format!(
            "reshard {} --cluster-from {port} --cluster-to {to} --cluster-slots {slots} \
             --cluster-yes && ",
            address(to)
        );
    }
    line.push_str(&format!("del-node {} {port}", address(to)));
    Some(Outcome::Apply(vec![Action::Manage(line.split(' ').map(Into::into).collect())]))
}

impl Run {
    /// Whether a link has added latency or packet loss.
    #[must_use]
    pub fn has_degraded_link(&self) -> bool {
        let past = self.sim.world().journal().iter().rev().filter(|e| e.at <= self.picture.now);
        past.map(|entry| &entry.action)
            .take_while(|action| !matches!(action, Action::Heal))
            .any(|action| matches!(action, Action::Latency(..) | Action::Loss(..)))
    }

    /// A server of the cluster, if there is a cluster.
    fn member_port(&self) -> Option<u16> {
        let owner = self.scene.ruler.iter().find_map(|segment| segment.owner);
        owner.map(|owner| self.picture.port(owner))
    }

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
