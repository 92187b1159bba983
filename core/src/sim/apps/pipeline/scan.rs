//! Follows the cursor of `SCAN` on one server.

use alloc::{string::ToString as _, vec::Vec};

use super::{PipelineEvent, SCAN_TAG};
use crate::{
    client::Value,
    sim::{
        Event, HostIdx,
        apps::{Context, Request, Response, Target},
    },
};

/// How many cursors a scan remembers, for the figure.
const CURSORS_MAX: usize = 4;

/// How far a scan is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ScanStatus {
    /// It is waiting for a reply.
    Running,
    /// The server has returned the cursor 0.
    Complete,
    /// A call got an error or no reply.
    Failed,
}

/// A scan of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scan {
    /// The server.
    pub server: HostIdx,
    /// How far it is.
    pub status: ScanStatus,
    /// The last cursors, oldest first.
    pub cursors: Vec<u64>,
    /// How many keys the replies had.
    pub found: u64,
    count: u32,
}

impl Scan {
    pub(super) fn start(cx: &mut Context<'_, '_>, server: HostIdx, count: u32) -> Self {
        let scan =
            Self { server, status: ScanStatus::Running, cursors: alloc::vec![0], found: 0, count };
        scan.request(cx, 0);
        scan
    }

    fn request(&self, cx: &mut Context<'_, '_>, cursor: u64) {
        let (cursor, count) = (cursor.to_string(), self.count.to_string());
        let args = ["SCAN", cursor.as_str(), "COUNT", count.as_str()];
        cx.send(SCAN_TAG, Request::new(Target::Server(self.server), &args));
    }

    pub(super) fn on_response(&mut self, cx: &mut Context<'_, '_>, response: &Response) {
        let Some((cursor, keys)) = response.result.as_ref().ok().and_then(parse_reply) else {
            return self.end(cx, ScanStatus::Failed);
        };
        self.found += keys as u64;
        if self.cursors.len() == CURSORS_MAX {
            self.cursors.remove(0);
        }
        self.cursors.push(cursor);
        if cursor == 0 {
            self.end(cx, ScanStatus::Complete);
        } else {
            self.request(cx, cursor);
        }
    }

    fn end(&mut self, cx: &mut Context<'_, '_>, status: ScanStatus) {
        self.status = status;
        let event = PipelineEvent::ScanEnded { app: cx.name(), scan: self.clone() };
        cx.record(Some(self.server), || Event::Pipeline(event));
    }
}

/// The next cursor, and the number of keys.
fn parse_reply(reply: &Value) -> Option<(u64, usize)> {
    let [cursor, keys] = reply.as_array()? else { return None };
    Some((cursor.as_str()?.parse().ok()?, keys.as_array()?.len()))
}
