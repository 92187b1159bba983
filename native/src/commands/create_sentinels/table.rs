//! The table that `status` and `watch` show, and what a person should know beside it.

use std::collections::BTreeSet;

use slotscope_core::{
    client::news::{Change, News, Opinion, Presence, Role},
    node::Health,
};

use super::survey::{InstanceStatus, Reply, Sentinel};
use crate::{
    lang::t,
    processes::{
        instance::Kind,
        labels::{self, Row, UNKNOWN},
        ownership::Process,
    },
    terminal::columns,
};

/// The table that `status` and `watch` show.
pub(super) fn table(all: &[InstanceStatus]) -> String {
    let title = vec![
        t!("sentinels-column-port"),
        t!("column-process"),
        t!("column-role"),
        t!("column-keys"),
        t!("sentinels-column-health"),
    ];
    let mut lines = vec![title];
    lines.extend(rows(all).iter().zip(all).map(|(row, seen)| {
        let keys = match &seen.said {
            Some(Reply::Server(server)) => server.keys.to_string(),
            Some(Reply::Sentinel(_)) | None => UNKNOWN.into(),
        };
        vec![
            row.who.to_string(),
            labels::process(row),
            labels::role_and_link(row),
            keys,
            opinion(row),
        ]
    }));
    columns(&lines) + &summary(all)
}

/// A row for each.
pub(super) fn rows(all: &[InstanceStatus]) -> Vec<Row> {
    let sentinels = sentinels(all);
    let row = |seen: &InstanceStatus| {
        let others = sentinels.iter().filter(|(own, _)| *own != seen.port);
        let opinions = others
            .map(|(own, one)| (*own, true, one.flags.get(&seen.port).map(|flags| health(flags))));
        Row {
            who: seen.port,
            presence: match (seen.process, &seen.said) {
                (Process::Runs(_), Some(_)) => Presence::Runs,
                (Process::Runs(_), None) => Presence::Silent,
                (Process::Paused(_), _) => Presence::Paused,
                (Process::Gone, _) => Presence::Down,
            },
            role: role(seen, &sentinels),
            lacks_link: matches!(&seen.said, Some(Reply::Server(one)) if one.master.is_some() && !one.has_link),
            // These are a cluster's.
            epoch: Default::default(),
            slots: Vec::new(),
            serves: None,
            opinion: Opinion::of(opinions),
        }
    };
    all.iter().map(row).collect()
}

/// Sentinels that answer, with their ports.
fn sentinels(all: &[InstanceStatus]) -> Vec<(u16, &Sentinel)> {
    let sentinel = |seen: &'_ InstanceStatus| match &seen.said {
        Some(Reply::Sentinel(_)) => Some(seen.port),
        Some(Reply::Server(_)) | None => None,
    };
    let ports = all.iter().filter_map(sentinel);
    let said = all.iter().filter_map(|seen| match &seen.said {
        Some(Reply::Sentinel(sentinel)) => Some(sentinel),
        Some(Reply::Server(_)) | None => None,
    });
    ports.zip(said).collect()
}

fn role(seen: &InstanceStatus, sentinels: &[(u16, &Sentinel)]) -> Option<Role<u16>> {
    match (&seen.said, seen.kind) {
        (Some(Reply::Sentinel(sentinel)), _) => Some(Role::Sentinel(Some(sentinel.master))),
        (None, Kind::Sentinel) => Some(Role::Sentinel(None)),
        (Some(Reply::Server(server)), _) => {
            Some(server.master.map_or(Role::Master, |port| Role::Replica(Some(port))))
        }
        // Of one that does not answer, the sentinels know.
        (None, Kind::Server) => {
            sentinels.iter().any(|(_, one)| one.master == seen.port).then_some(Role::Master)
        }
    }
}

/// SDOWN is one sentinel's opinion, as PFAIL is one node's; ODOWN is agreed, as FAIL is.
fn health(flags: &str) -> Health {
    let has = |flag: &str| flags.split(',').any(|own| own == flag);
    if has("o_down") {
        Health::Fail
    } else if has("s_down") {
        Health::Pfail
    } else {
        Health::Ok
    }
}

/// What the sentinels think of somebody, with their words for it.
fn opinion(row: &Row) -> String {
    let Opinion { asked, known, suspected, failed, .. } = row.opinion;
    match (failed, suspected) {
        _ if asked == 0 => UNKNOWN.into(),
        _ if known == 0 => t!("health-unknown"),
        (0, 0) if known < asked => {
            t!("health-partly-known", known, asked)
        }
        (0, 0) => t!("health-ok"),
        (0, down) => t!("sentinels-health-sdown", down, asked),
        // Each was asked a moment after the other, so a number of them would be of no moment.
        (_, _) => {
            t!("sentinels-health-odown")
        }
    }
}

/// How all of it is, and what is not as it should be: a line each.
fn summary(all: &[InstanceStatus]) -> String {
    let sentinels = sentinels(all);
    let named: BTreeSet<u16> = sentinels.iter().map(|(_, one)| one.master).collect();
    let rows = rows(all);
    let runs = |port: u16| rows.iter().any(|row| row.who == port && row.presence == Presence::Runs);
    let mut lines = Vec::new();
    match named.iter().collect::<Vec<_>>().as_slice() {
        [] => lines.push(t!("sentinels-none-answers")),
        [master] if runs(**master) => {
            lines.push(t!("sentinels-master-address", master));
        }
        [master] => lines.push(t!("sentinels-master-unreachable", master)),
        _ => lines.push(t!("sentinels-disagree")),
    }
    let count = all.iter().filter(|seen| seen.kind == Kind::Sentinel).count();
    let majority = count / 2 + 1;
    if !sentinels.is_empty() && sentinels.len() < majority {
        let here = sentinels.len();
        lines.push(t!("sentinels-no-majority", answering = here, count, majority));
    }
    // While it lasts, the new master is one before the sentinels name it.
    let is_failover = sentinels
        .iter()
        .flat_map(|(_, one)| one.flags.values())
        .any(|flags| flags.contains("failover_in_progress") || flags.contains("o_down"));
    let is_master = |row: &&Row| row.role == Some(Role::Master) && row.presence == Presence::Runs;
    let strays = rows.iter().filter(is_master).filter(|row| !named.contains(&row.who));
    if !named.is_empty() {
        lines.extend(strays.map(|row| {
            let port = row.who;
            if is_failover {
                return t!("sentinels-new-master", port);
            }
            t!("sentinels-stale-master", port)
        }));
    }
    let replicas = rows.iter().filter(|row| matches!(row.role, Some(Role::Replica(_))));
    if replicas.count() == 0 && !named.is_empty() {
        lines.push(t!("sentinels-no-replica"));
    }
    lines.join("\n") + "\n"
}

/// The words for a piece of news, if it is about a process, a role or an opinion.
pub(super) fn told(news: &News<u16>) -> Option<String> {
    let News::Node { change, was, is } = news else { return None };
    let port = is.who;
    match change {
        Change::Joined | Change::Left | Change::Slots => None,
        Change::Presence => Some(format!("{port} {}", labels::process(is))),
        Change::Took | Change::Role | Change::Link => {
            Some(labels::changed(port, &labels::role_and_link(is), &labels::role_and_link(was)))
        }
        Change::Suspected | Change::Failed | Change::Forgiven | Change::Opinion => {
            let says = opinion(is);
            (says != opinion(was)).then(|| t!("sentinels-event-health", port, health = says))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{super::survey::Server, *};
    use crate::lang::Lang;

    fn seen(port: u16, said: Option<Reply>) -> InstanceStatus {
        let kind = if port > 20_000 { Kind::Sentinel } else { Kind::Server };
        let runs = Process::Runs(crate::platform::process::Pid::new(1).unwrap());
        InstanceStatus {
            port,
            kind,
            process: if said.is_some() { runs } else { Process::Gone },
            said,
        }
    }

    fn server(port: u16, master: Option<u16>) -> InstanceStatus {
        seen(port, Some(Reply::Server(Server { master, has_link: true, keys: 3 })))
    }

    fn sentinel(port: u16, master: u16, flags: &[(u16, &str)]) -> InstanceStatus {
        let flags = flags.iter().map(|(port, flags)| (*port, (*flags).into())).collect();
        seen(port, Some(Reply::Sentinel(Sentinel { master, flags })))
    }

    #[test]
    fn a_dead_master_is_shown_with_what_the_sentinels_think() {
        let flags = [(6379, "s_down,o_down,master"), (6380, "slave"), (26380, "sentinel")];
        let all = [
            seen(6379, None),
            server(6380, Some(6379)),
            sentinel(26379, 6379, &flags),
            seen(26380, None),
        ];
        assert_eq!(
            table(&all),
            "port   process  role                          keys  the sentinels say\n\
             6379   down     master                        –     ODOWN: enough of them consider it down\n\
             6380   runs     replica of 6379               3     ok\n\
             26379  runs     sentinel: the master is 6379  –     –\n\
             26380  down     sentinel                      –     ok\n\
             Applications that ask a sentinel are still sent to 6379, which does not answer.\n\
             1 of 2 sentinels answer: a failover needs the votes of 2, so there will be none.\n"
        );
        Lang::Zh.speak();
        let told = table(&all).replace("ODOWN", "");
        Lang::En.speak();
        assert!(!told.contains(|sign: char| sign.is_ascii_alphabetic()), "{told}");
    }

    #[test]
    fn an_old_master_that_is_back_is_named() {
        let all = [
            server(6379, None),
            server(6380, None),
            sentinel(26379, 6380, &[(6379, "slave"), (6380, "master")]),
        ];
        let said = summary(&all);
        assert!(said.contains("6379 still thinks it is a master."), "{said}");
        assert!(said.contains("sent to 6380.") && said.contains("No replica is running"), "{said}");
        let mut finder = slotscope_core::client::news::Finder::default();
        finder.look(rows(&[server(6379, Some(6380)), seen(6380, None)]));
        let news = finder.look(rows(&[server(6379, None), seen(6380, None)]));
        assert_eq!(
            news.iter().filter_map(told).collect::<Vec<_>>(),
            ["6379 is master (was: replica of 6380)"]
        );
    }
}
