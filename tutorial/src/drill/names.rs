//! Which servers of somebody's own cluster does a word name? Any way in which their paste names one is good:
//! address, host name or its first labels, each with or without the port; the port; node ID or its beginning.

use slotscope_core::cluster::nodes_conf::syntax::NodeLine;

/// A shorter beginning of a node ID could be a port.
const ID_PREFIX_MIN: usize = 6;

/// What one server is called, in lower case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerNames {
    /// Its port in the drill.
    pub port: u16,
    id: String,
    /// Its IP address, its host name, and the beginnings of that.
    hosts: Vec<String>,
    /// Its ports in the paste.
    ports: Vec<u16>,
}

impl ServerNames {
    /// The names of a node of the paste, which has this port in the drill.
    pub(super) fn of(line: &NodeLine, port: u16, paste: &str) -> Self {
        let (endpoint, id) = (&line.endpoint, line.id.to_string());
        let name = endpoint.hostname.trim_end_matches('.');
        let labels = name.match_indices('.').map(|(dot, _)| &name[..dot]);
        // An address that somebody has hidden, as `10.0.x.1`, has no labels.
        let labels =
            labels.filter(|label| !label.chars().all(|it| it.is_ascii_digit() || it == '.'));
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

    /// The ports in the drill of the servers that a word names. A host stands for all of its servers.
    #[must_use]
    pub fn find(servers: &[Self], word: &str) -> Vec<u16> {
        let word = word.trim().to_ascii_lowercase();
        // As `CLUSTER NODES` prints it, an address goes on with the bus port and the host name.
        let word = word.split('@').next().unwrap_or_default();
        let with_port =
            word.rsplit_once(':').and_then(|(host, port)| Some((host, port.parse().ok()?)));
        let port = word.parse().ok();
        let tests: [&dyn Fn(&Self) -> bool; 5] = [
            &|it| with_port.is_some_and(|(host, port)| it.is_on(host) && it.ports.contains(&port)),
            &|it| it.is_on(word),
            &|it| port.is_some_and(|port| it.ports.contains(&port)),
            &|it| port == Some(it.port),
            &|it| word.len() >= ID_PREFIX_MIN && it.id.starts_with(word),
        ];
        let found = |test: &dyn Fn(&Self) -> bool| {
            servers.iter().filter(|it| test(it)).map(|it| it.port).collect::<Vec<_>>()
        };
        tests.into_iter().map(found).find(|ports| !ports.is_empty()).unwrap_or_default()
    }

    fn is_on(&self, host: &str) -> bool {
        let host = host.trim_matches(['[', ']']).trim_end_matches('.');
        let is_loopback = |own: &str| host == "localhost" && ["127.0.0.1", "::1"].contains(&own);
        self.hosts.iter().any(|own| own == host || is_loopback(own))
    }
}
