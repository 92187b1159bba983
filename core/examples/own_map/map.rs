//! The data store and its commands.

use std::collections::BTreeMap;

use slotscope_core::{
    cluster::{Host, Member, Place, Reach, SlotOrder},
    config::Config,
    endpoint::{Addr, Endpoint},
    io::Outbox,
    rng::Rng,
    server::{
        formats::rdb::{Object, read_dump},
        resp::ReplyBuf,
    },
    slot::{Slot, key_slot},
    time::{Instant, Now},
};

/// The keys, and the state that the protocol borrows.
pub(super) struct Map {
    pub keys: BTreeMap<Vec<u8>, Vec<u8>>,
    pub config: Config,
    pub rng: Rng,
}

/// The map has no replication, so most methods do nothing.
impl Host for Map {
    fn config(&self) -> &Config {
        &self.config
    }

    fn rng(&mut self) -> &mut Rng {
        &mut self.rng
    }

    fn offset(&self) -> u64 {
        0
    }

    /// Never in sync, so it does not take over even if it is made a replica.
    fn silence_s(&self, _: Instant) -> Option<u64> {
        None
    }

    fn has_master(&self) -> bool {
        false
    }

    fn follow(&mut self, _: Now, _: &mut Outbox, _: Option<Addr>) {
        self.keys.clear();
    }

    fn follow_nobody(&mut self, _: Now, _: &mut Outbox) {}

    fn stand_still(&mut self, _: Option<Instant>) {}

    fn drop_keys(&mut self, _: Now, _: &mut Outbox, slot: Slot) {
        self.keys.retain(|key, _| key_slot(key) != slot);
    }

    fn hear(&mut self, _: Now, _: &mut Outbox, _: Reach, _channel: &[u8], _message: &[u8]) {}
}

/// One request of a client.
pub(super) struct Request<'a> {
    pub args: &'a [Vec<u8>],
    /// Whether the client's last request was ASKING. Updated by each request.
    pub is_asking: &'a mut bool,
    pub reply: &'a mut ReplyBuf,
}

impl Map {
    /// Handles GET and SET, and the commands that `redis-cli --cluster reshard` sends to a target.
    pub(super) fn execute(
        &mut self,
        member: &mut Member,
        now: Now,
        request: Request<'_>,
        out: &mut Outbox,
    ) {
        let Request { args, is_asking, reply } = request;
        let text: Vec<String> =
            args.iter().map(|arg| String::from_utf8_lossy(arg).to_lowercase()).collect();
        let text: Vec<&str> = text.iter().map(String::as_str).collect();
        let was_asking = std::mem::replace(is_asking, text == ["asking"]);
        if let ["get" | "set" | "restore-asking", _, ..] = text[..] {
            let is_asking = was_asking || text[0] == "restore-asking";
            if let Some(error) = self.routing_error(member, &args[1], is_asking) {
                return reply.error(&error);
            }
        }
        match text[..] {
            ["get", _] => match self.keys.get(&args[1]) {
                Some(value) => reply.bulk(value),
                None => reply.null(),
            },
            ["set", _, _] => self.put(&args[1], args[2].clone(), reply),
            ["restore-asking", _, "0", _, ..] => match read_dump(&args[3]) {
                Ok(Object::String(value)) => self.put(&args[1], value, reply),
                Ok(_) | Err(_) => reply.error("ERR this map holds strings only"),
            },
            ["asking"] | ["select", "0"] => reply.ok(),
            ["ping"] => reply.simple("PONG"),
            ["info", ..] => reply.bulk(b"# Cluster\r\ncluster_enabled:1\r\n"),
            ["cluster", "myid"] => reply.bulk(member.id().as_bytes()),
            ["cluster", "nodes"] => reply.bulk(member.nodes(now).as_bytes()),
            ["cluster", "setslot", slot, subcommand, id] => {
                let Some((slot, order)) = parse_slot_order(slot, subcommand, id) else {
                    return reply.error("ERR this map only takes slots: IMPORTING or NODE");
                };
                let has_keys = self.keys.keys().any(|key| key_slot(key) == slot);
                match member.set_slot(self, now, (slot, order), has_keys, out) {
                    Ok(()) => reply.ok(),
                    Err(why) => reply.error(&format!("ERR {why}")),
                }
            }
            _ => reply.error("ERR this map knows GET and SET, and takes keys that do not expire"),
        }
    }

    fn put(&mut self, key: &[u8], value: Vec<u8>, reply: &mut ReplyBuf) {
        self.keys.insert(key.to_vec(), value);
        reply.ok();
    }

    /// The redirection or error to reply with, if this node does not serve the key.
    fn routing_error(&self, member: &Member, key: &[u8], is_asking: bool) -> Option<String> {
        let slot = key_slot(key);
        let redirect = |kind: &str, to: &Endpoint| match to.data() {
            Some(to) => format!("{kind} {slot} {to}"),
            None => format!("{kind} {slot} :{}", to.port),
        };
        match member.place(slot) {
            Place::Here => None,
            Place::Leaving(to) => (!self.keys.contains_key(key)).then(|| redirect("ASK", to)),
            Place::Coming(owner) => (!is_asking).then(|| redirect("MOVED", owner)),
            Place::Elsewhere(owner) => Some(redirect("MOVED", owner)),
            Place::Nowhere => Some("CLUSTERDOWN The cluster is down".into()),
        }
    }
}

fn parse_slot_order(slot: &str, subcommand: &str, id: &str) -> Option<(Slot, SlotOrder)> {
    let (slot, id) = (Slot::new(slot.parse().ok()?)?, id.parse().ok()?);
    match subcommand {
        "importing" => Some((slot, SlotOrder::Importing(id))),
        "node" => Some((slot, SlotOrder::Node(id))),
        _ => None,
    }
}
