//! Maps the real addresses of a pasted cluster to simulated nodes.
//!
//! Each simulated node has a port on `127.0.0.1`. The pasted text has the real addresses and host
//! names. A link has only the names that are shown on the stage.

use slotscope_core::{cluster::nodes_conf::copied, sim::HostIdx};

use crate::source::picture::Picture;

/// The default port of `redis-cli`.
const DEFAULT_PORT: u16 = 6379;

/// One way to reach a server.
#[derive(Debug)]
struct Address {
    server: HostIdx,
    host: String,
    /// `None` if all servers use the same port, which a link does not record.
    port: Option<u16>,
}

/// All addresses. The first one of each server is the name of its machine.
#[derive(Debug)]
pub(super) struct Addresses(Vec<Address>);

impl Addresses {
    /// Collects the addresses from the pasted text and from the names on the stage.
    pub(super) fn new(picture: &Picture, pasted: &str) -> Self {
        let mut all = Vec::new();
        for node in copied::find(pasted).map(|found| found.nodes).unwrap_or_default() {
            let Some(server) = picture.ids.get(&node.id).copied() else { continue };
            let ip = node.endpoint.ip.map(|ip| ip.to_string());
            for host in [ip.unwrap_or_default(), node.endpoint.hostname] {
                all.push(Address { server, host, port: Some(node.endpoint.port) });
            }
        }
        for (server, entry) in picture.all_hosts().zip(&picture.hosts) {
            let Some(name) = entry.runs.own_name() else { continue };
            // Several colons without brackets are an IPv6 address without a port.
            let is_bare = name.contains("::") && !name.contains(']');
            let (host, port) = split(name).filter(|_| !is_bare).unzip();
            let pasted =
                all.iter().find(|entry| entry.server == server).and_then(|entry| entry.port);
            all.push(Address { server, host: host.unwrap_or(name).into(), port: port.or(pasted) });
        }
        all.retain(|entry| !entry.host.is_empty());
        Self(all)
    }

    /// Whether ports on `host` are simulated ports: the host is loopback, or the cluster was not
    /// pasted.
    pub(super) fn is_local(&self, host: &str) -> bool {
        self.0.is_empty() || matches!(host, "127.0.0.1" | "localhost")
    }

    /// The server at this host and port.
    pub(super) fn server(&self, host: &str, port: Option<u16>) -> Option<HostIdx> {
        // The name on the stage may be just the first label of the host name.
        let matches_host = |entry: &&Address| {
            host.strip_prefix(&entry.host)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        let port = port.unwrap_or(DEFAULT_PORT);
        let found =
            self.0.iter().filter(matches_host).find(|entry| entry.port.unwrap_or(port) == port);
        found.map(|entry| entry.server)
    }

    /// The server at `10.0.0.2:6379`.
    pub(super) fn server_at(&self, word: &str) -> Option<HostIdx> {
        split(word).and_then(|(host, port)| self.server(host, Some(port)))
    }

    /// The machines of a pasted cluster with their servers; empty if all servers have the same
    /// host.
    pub(super) fn machines(&self, picture: &Picture) -> Vec<(String, Vec<HostIdx>)> {
        let mut machines: Vec<(String, Vec<HostIdx>)> = Vec::new();
        for server in picture.present_hosts() {
            let Some(name) = self.machine(server) else { continue };
            match machines.iter_mut().find(|(known, _)| known == name) {
                Some((_, servers)) => servers.push(server),
                None => machines.push((name.into(), vec![server])),
            }
        }
        if machines.len() > 1 { machines } else { Vec::new() }
    }

    /// The machine of a server.
    fn machine(&self, server: HostIdx) -> Option<&str> {
        self.0.iter().find(|entry| entry.server == server).map(|entry| entry.host.as_str())
    }
}

/// Splits `10.0.0.2:6379` or `[::1]:6379` into host and port.
fn split(address: &str) -> Option<(&str, u16)> {
    let (host, port) = address.rsplit_once(':')?;
    Some((host.trim_start_matches('[').trim_end_matches(']'), port.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::Action;

    use super::*;
    use crate::model::{Cmd, ConsoleMsg, FormKind, FormMsg, Msg, Page, Settings, ShareScope};

    /// Three machines, each with a master and another master's replica. Their ports differ by
    /// `step`.
    fn pasted(step: u16) -> Page {
        let id = |n: u16| format!("{}", n + 1).repeat(40);
        let slots = ["0-5460", "5461-10922", "10923-16383"];
        let line = |n: u16| {
            let (machine, port) = (n % 3, 6379 + n / 3 + n % 3 * step);
            let (role, slots) = match n {
                0 => ("myself,master -".into(), slots[0]),
                1 | 2 => ("master -".into(), slots[usize::from(n)]),
                _ => (format!("slave {}", id((n + 1) % 3)), ""),
            };
            let at = format!("10.0.0.{}:{port}@1{port}", machine + 1);
            format!("{} {at} {role} 0 0 {} connected {slots}\n", id(n), machine + 1)
        };
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::UrlChanged("#/lab".into()));
        page.update(Msg::Form(FormMsg::Open(FormKind::PastedCluster)));
        page.update(Msg::Form(FormMsg::SetField(0, (0..6).map(line).collect())));
        page.update(Msg::Form(FormMsg::Submit));
        page
    }

    fn reopen_from_link(page: &mut Page) -> Page {
        let Some(Cmd::CopyLink(link)) = page.update(Msg::ShareConfirmed(ShareScope::Run)).pop()
        else {
            panic!("no link")
        };
        let mut other = Page::new(Settings::default(), 1).unwrap();
        other.update(Msg::UrlChanged(link));
        other
    }

    fn host_with_id(page: &Page, digit: &str) -> HostIdx {
        page.run.picture.ids.get(&digit.repeat(40).parse().unwrap()).copied().unwrap()
    }

    fn enter(page: &mut Page, line: &str) -> Option<Action> {
        page.update(Msg::Console(ConsoleMsg::Run(line.into())));
        page.run.sim.world().journal().last().map(|entry| entry.action.clone())
    }

    #[test]
    fn servers_that_share_an_address_die_together() {
        for mut page in [pasted(0), pasted(10), reopen_from_link(&mut pasted(0))] {
            page.update(Msg::NodeClicked(host_with_id(&page, "5")));
            page.update(Msg::Form(FormMsg::Open(FormKind::Machine)));
            assert_eq!(page.run.form.as_ref().unwrap().values, ["10.0.0.2"]);
            page.update(Msg::Form(FormMsg::Submit));
            let dead = page.run.picture.present_hosts().filter(|at| !page.run.picture.is_up(*at));
            assert_eq!(
                dead.collect::<Vec<_>>(),
                [host_with_id(&page, "2"), host_with_id(&page, "5")]
            );
        }
    }

    #[test]
    fn pasted_addresses_work_in_the_console() {
        for (mut page, port) in
            [(pasted(0), 6380), (pasted(10), 6390), (reopen_from_link(&mut pasted(0)), 6380)]
        {
            // An unknown address must not fall back to another server.
            assert_eq!(enter(&mut page, "redis-cli -h 10.0.0.9 -p 6379 PING"), None);
            assert!(page.last_output().starts_with("Your cluster has no server"));
            let ping =
                |digit| Some(Action::Command(host_with_id(&page, digit), vec!["PING".into()]));
            let (first, fifth) = (ping("1"), ping("5"));
            assert_eq!(enter(&mut page, &format!("redis-cli -h 10.0.0.2 -p {port} PING")), fifth);
            assert_eq!(enter(&mut page, "redis-cli -h 10.0.0.1 PING"), first);
            let there = format!("127.0.0.1:{}", page.run.picture.port(host_with_id(&page, "5")));
            assert_eq!(
                enter(&mut page, &format!("redis-cli --cluster check 10.0.0.2:{port}")),
                Some(Action::Manage(vec!["check".into(), there]))
            );
        }
    }
}
