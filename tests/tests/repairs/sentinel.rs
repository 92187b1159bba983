//! Changing the master under Sentinel.

use std::fmt::Write as _;

use slotscope_tests::{ports, server::ServerKind};

use super::{operator::Operator, servers::Servers, starts};

/// Two of the four known sentinels are long gone, so nobody is elected when the master dies.
pub fn dead_sentinels_block_the_election(make: ServerKind) {
    let mut servers = Servers::replicated(make, 1);
    let sentinels = watch(&mut servers, 2);
    servers.kill(0);
    servers.await_answer(sentinels[0], "SENTINEL CKQUORUM m", "NOQUORUM");
    servers.await_answer(sentinels[0], "INFO sentinel", "status=odown");
    change_master(&mut servers, 1, &[], &sentinels).taking(&["failover", "reset"]).completes();
    assert_named(&servers, &sentinels, 1);

    // The sentinels have forgotten the old master, so it is pointed at the new one by hand.
    starts::start_as_replica(&mut servers, 0, 1);
    servers
        .follow("repair-replication", &[("master", 1), ("replica", 0)])
        .taking(&["sample", "address"])
        .completes();
    servers.assert_replicated(1, &[0]);
}

/// The master came back empty, one replica has copied it, and the other has the last copy.
pub fn one_replica_has_the_last_copy(make: ServerKind) {
    let mut servers = Servers::replicated(make, 2);
    servers.break_link(1);
    servers.restart_empty(0);
    servers.assert_in_sync(2, 0);
    let sentinels = watch(&mut servers, 0);
    change_master(&mut servers, 2, &[0, 1], &sentinels).stops_at("best-has-keys", "Choose another");
    let newer = servers.write(0, 5);
    servers.assert_in_sync(2, 0);
    change_master(&mut servers, 2, &[0, 1], &sentinels).stops_at("compare", "Choose that server");
    servers.while_saving_fails(0, |servers| {
        change_master(servers, 1, &[0, 2], &sentinels).taking(&["save"]).stops_at("save", "disk");
    });

    change_master(&mut servers, 1, &[0, 2], &sentinels)
        .taking(&["save", "remove", "point", "monitor"])
        .completes();
    servers.announce_loss(&newer);
    assert_named(&servers, &sentinels, 1);
    servers.assert_replicated(1, &[0, 2]);
}

fn change_master<'a>(
    servers: &'a mut Servers,
    best: usize,
    others: &[usize],
    sentinels: &[usize],
) -> Operator<'a> {
    servers
        .follow("sentinel-failover", &[("best", best), ("sentinel", sentinels[0])])
        .with("name", "m")
        .with("quorum", 2)
        .each("server", others)
        .each("sentinel", sentinels)
}

/// Starts two sentinels for the master 0, which also remember so many that are gone.
fn watch(servers: &mut Servers, gone: u8) -> [usize; 2] {
    let master = servers.nodes[0].port;
    let mut settings = format!(
        "sentinel monitor m 127.0.0.1 {master} 2\nsentinel down-after-milliseconds m 2000\n\
         sentinel failover-timeout m 6000\n"
    );
    for n in 0..gone {
        let (port, id) = (ports::free(), n.to_string().repeat(40));
        writeln!(settings, "sentinel known-sentinel m 127.0.0.1 {port} {id}").unwrap();
    }
    let sentinels = [(); 2].map(|()| servers.add_process(&settings));
    for n in sentinels {
        servers
            .start_with(n, &format!("redis-server {} --sentinel", servers.nodes[n].conf.display()));
    }
    for n in sentinels {
        servers.await_answer(n, "INFO sentinel", &format!("slaves=1,sentinels={}", gone + 2));
    }
    sentinels
}

fn assert_named(servers: &Servers, sentinels: &[usize], master: usize) {
    for &n in sentinels {
        let address = format!("address=127.0.0.1:{},", servers.nodes[master].port);
        assert!(servers.ask(n, "INFO sentinel").contains(&address));
    }
}
