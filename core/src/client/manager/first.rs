//! The cluster manager interface of the first release, kept for compatibility.
//!
//! `Create` wraps [`Manager`]. It identifies nodes by index, never prompts, and returns the reason
//! for a failure.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{Answer, Manager, Pairs};
use crate::{client::Value, endpoint::Addr};

/// What the driver does next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Send a command to a node; give the reply to the next call.
    Send {
        /// The node's index in the list.
        node: usize,
        /// The command and its arguments.
        command: Vec<Vec<u8>>,
    },
    /// Call again after this many milliseconds.
    WaitMs(u64),
    /// Print this line, and call again.
    Say(String),
    /// The cluster has been created.
    Done,
    /// Creation failed, for this reason.
    Failed(String),
}

/// Creates one cluster.
#[deprecated(since = "0.2.0", note = "`Manager::create` does the same, and `Manager` much more")]
#[derive(Clone, Debug)]
pub struct Create {
    nodes: Vec<Addr>,
    manager: Manager,
    /// The last step was a command.
    awaits_reply: bool,
    /// The last output, which is the reason if the run fails.
    last_output: String,
}

#[expect(deprecated, reason = "this implements the deprecated type")]
impl Create {
    /// Plans a cluster of `nodes` in which each master has `replicas` replicas.
    ///
    /// # Errors
    /// There are too few nodes for three masters.
    pub fn new(nodes: Vec<Addr>, replicas: usize) -> Result<Self, String> {
        let needed = replicas.saturating_add(1).saturating_mul(3);
        if nodes.len() < needed {
            return Err(format!(
                "a cluster needs at least 3 masters: with {replicas} replicas for each there are at \
                 least {needed} nodes, not {}",
                nodes.len()
            ));
        }
        let manager = Manager::create(nodes.clone(), replicas, Pairs::InOrder);
        Ok(Self { nodes, manager, awaits_reply: false, last_output: String::new() })
    }

    /// Returns the next step. After a [`Step::Send`], pass the reply, or `None` if the node was
    /// unreachable.
    pub fn next(&mut self, reply: Option<Value>) -> Step {
        let mut answer = match reply {
            Some(reply) if self.awaits_reply => Answer::Reply(reply),
            None if self.awaits_reply => Answer::Unreachable,
            Some(_) | None => Answer::Done,
        };
        self.awaits_reply = false;
        loop {
            match self.manager.next(answer) {
                super::Step::Send { to, command } => {
                    // The manager contacts only the listed nodes.
                    let node = self.nodes.iter().position(|node| *node == to).unwrap_or_default();
                    self.awaits_reply = true;
                    return Step::Send { node, command };
                }
                super::Step::WaitMs(ms) => return Step::WaitMs(ms),
                super::Step::Say(text) => {
                    self.last_output = text.trim_end().to_string();
                    return Step::Say(self.last_output.clone());
                }
                super::Step::Ask(_) => answer = Answer::Line("yes".into()),
                super::Step::End { good: true } => return Step::Done,
                super::Step::End { good: false } => {
                    return Step::Failed(core::mem::take(&mut self.last_output));
                }
            }
        }
    }
}
