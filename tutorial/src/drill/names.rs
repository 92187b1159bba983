//! Finds the servers of a pasted cluster by any name in the paste: an address, a host name or its
//! first labels (each with or without the port), a port, or a prefix of a node ID.

use slotscope_core::cluster::nodes_conf::syntax::NodeLine;

/// A shorter prefix of a node ID could be mistaken for a port.
const ID_PREFIX_MIN: usize = 6;

/// The names of one server, in lower case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerNames {
    /// Its port in the drill.
    pub port: u16,
    id: String,
    /// Its IP address, its host name, and the leading labels of that name.
    hosts: Vec<String>,
    /// Its ports in the paste.
    ports: Vec<u16>,
}

impl ServerNames {
    /// The names of a node of the paste, which has this port in the drill.
    pub(super) fn new(line: &NodeLine, port: u16, paste: &str) -> Self {
        let (endpoint, id) = (&line.endpoint, line.id.to_string());
        let name = endpoint.hostname.trim_end_matches('.');
        let labels = name.match_indices('.').map(|(dot, _)| &name[..dot]);
        // The leading numbers of a masked address, such as `10.0.x.1`, are not host names.
        let labels =
            labels.filter(|label| !label.chars().all(|ch| ch.is_ascii_digit() || ch == '.'));
        // `cluster-announce-human-nodename`, as nodes.conf has it.
        let own_line = paste.lines().find(|row| row.trim_start().starts_with(&id));
        let mut fields = own_line.into_iter().flat_map(|row| row.split([' ', ',']));
        let nodename = fields.find_map(|field| field.strip_prefix("nodename="));
        let hosts = labels.chain([name]).chain(nodename).map(str::to_ascii_lowercase);
        let hosts = hosts.chain(endpoint.ip.map(|ip| ip.to_string()));
        Self {
            port,
            id,
            hosts: hosts.filter(|host| !host.is_empty()).collect(),
            ports: [endpoint.port, endpoint.pport].into_iter().filter(|port| *port > 0).collect(),
        }
    }

    /// The drill ports of the servers with this name. A host name matches all servers on that host.
    #[must_use]
    pub fn find(servers: &[Self], name: &str) -> Vec<u16> {
        let name = name.trim().to_ascii_lowercase();
        // `CLUSTER NODES` appends the bus port and the host name to an address.
        let name = name.split('@').next().unwrap_or_default();
        let with_port =
            name.rsplit_once(':').and_then(|(host, port)| Some((host, port.parse().ok()?)));
        let port = name.parse().ok();
        let tests: [&dyn Fn(&Self) -> bool; 5] = [
            &|server| {
                with_port
                    .is_some_and(|(host, port)| server.is_on(host) && server.ports.contains(&port))
            },
            &|server| server.is_on(name),
            &|server| port.is_some_and(|port| server.ports.contains(&port)),
            &|server| port == Some(server.port),
            &|server| name.len() >= ID_PREFIX_MIN && server.id.starts_with(name),
        ];
        let found = |test: &dyn Fn(&Self) -> bool| {
            servers
                .iter()
                .filter(|server| test(server))
                .map(|server| server.port)
                .collect::<Vec<_>>()
        };
        tests.into_iter().map(found).find(|ports| !ports.is_empty()).unwrap_or_default()
    }

    fn is_on(&self, host: &str) -> bool {
        let host = host.trim_matches(['[', ']']).trim_end_matches('.');
        let is_loopback = |own: &str| host == "localhost" && ["127.0.0.1", "::1"].contains(&own);
        self.hosts.iter().any(|own| own == host || is_loopback(own))
    }
}
