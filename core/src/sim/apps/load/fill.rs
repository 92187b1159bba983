//! Writes many keys, or one big set, at once.
//!
//! The masters run ordinary commands, so replicas and disks get them as usual. The commands do not
//! cross the network and take no time.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{LoadEvent, options::key_name};
use crate::{
    id::ClientId,
    io::Input,
    server::{command::Outcome, resp::ReplyBuf},
    sim::{
        Event, HostIdx,
        world_state::{State, Turn},
    },
    slot::key_slot,
};

/// The most memory that all fills of one run may take. Each replica needs as much again.
pub const FILLED_BYTES_MAX: u64 = 64 << 20;

/// The estimated memory of a key without its value, or of a member of a set.
const ENTRY_BYTES: u64 = 128;

impl State {
    /// The running master that claims a key's slot. Outside a cluster, the first running master.
    pub(in crate::sim) fn master_of_key(&self, key: &str) -> Option<HostIdx> {
        let slot = key_slot(key.as_bytes());
        let servers = self.hosts.iter().filter(|host| !host.frozen && !host.runs.is_sentinel());
        let nodes = servers.filter_map(|host| Some((host.idx, host.node.as_ref()?)));
        let owners = nodes.filter(|(_, node)| {
            let owns_slot = !node.config().cluster_enabled || node.owner(slot) == Some(node.id());
            owns_slot && !node.is_replica()
        });
        owners.min_by_key(|(_, node)| core::cmp::Reverse(node.config_epoch())).map(|(idx, _)| idx)
    }
}

impl Turn<'_> {
    pub(super) fn fill_keys(&mut self, count: u64, name: &str, size: u64) {
        if !self.reserve_fill(count * (size + ENTRY_BYTES)) {
            return;
        }
        // The letters have no short period, so that a snapshot cannot compress them much.
        let letter = |n: u64| b'a' + (n * n % 1_048_573 * n % 1_048_573 % 26) as u8;
        let value: Vec<u8> = (0..size).map(letter).collect();
        let mut by_master: BTreeMap<HostIdx, Vec<String>> = BTreeMap::new();
        for key in (0..count).map(|n| key_name(name, n)) {
            if let Some(master) = self.state.master_of_key(&key) {
                by_master.entry(master).or_default().push(key);
            }
        }
        let mut written = 0;
        for (master, keys) in &by_master {
            let commands = keys.iter().map(|key| alloc::vec![b"SET", key.as_bytes(), &value]);
            written += self.run_at_once(*master, commands);
        }
        self.record_fill(count, written);
    }

    pub(super) fn fill_set(&mut self, key: &str, count: u64) {
        if !self.reserve_fill(count * ENTRY_BYTES) {
            return;
        }
        let members: Vec<String> = (0..count).map(|n| format!("user:{n}")).collect();
        let mut command = alloc::vec![&b"SADD"[..], key.as_bytes()];
        command.extend(members.iter().map(String::as_bytes));
        let master = self.state.master_of_key(key);
        let is_written = master.is_some_and(|master| self.run_at_once(master, [command]) == 1);
        self.record_fill(count, if is_written { count } else { 0 });
    }

    fn reserve_fill(&mut self, bytes: u64) -> bool {
        let fits = self.state.load.filled_bytes + bytes <= FILLED_BYTES_MAX;
        if fits {
            self.state.load.filled_bytes += bytes;
        } else {
            self.record_event(None, || Event::Load(LoadEvent::FillRefused));
        }
        fits
    }

    fn record_fill(&mut self, count: u64, written: u64) {
        let event = LoadEvent::Filled { written, failed: count - written };
        self.record_event(None, || Event::Load(event));
    }

    /// Runs commands as a new client. Returns how many succeeded.
    fn run_at_once<'a>(
        &mut self,
        idx: HostIdx,
        commands: impl IntoIterator<Item = Vec<&'a [u8]>>,
    ) -> u64 {
        let client = ClientId(self.state.net.new_label());
        self.input(idx, Input::ClientUp { client, remote: None, local: None });
        let host = &mut self.state.hosts[usize::from(idx.0)];
        let now = host.clock(self.state.now);
        let Some(node) = &mut host.node else { return 0 };
        let mut succeeded = 0;
        for args in commands {
            // It may overwrite the keys of an application, which breaks no invariant.
            self.state.checks.operator_actions.record(&args, self.state.now);
            let mut reply = ReplyBuf::new();
            if node.execute(now, client, &args, &mut reply, self.out) == Outcome::Postponed {
                break;
            }
            succeeded += u64::from(!reply.as_bytes().starts_with(b"-"));
        }
        node.settle(now, self.out);
        self.flush_effects(idx);
        self.input(idx, Input::ClientGone { client });
        succeeded
    }
}
