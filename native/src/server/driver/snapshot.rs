//! Sends a full snapshot to a replica. A helper thread serialises it in chunks as fast as the
//! connection accepts them, so it neither blocks the event loop nor has to fit in memory.

use std::{rc::Rc, time::Duration};

use slotscope_core::{
    id::ClientId,
    io::{Dataset, Framing, Input},
};
use tokio::{sync::mpsc, task};

use super::{
    super::{outbound::Outbound, persist::sleep_unless_cancelled},
    Driver,
};

/// How many chunks are serialised ahead of the socket.
const CHUNKS_AHEAD: usize = 4;

/// A reply that consists of a header and a framed snapshot.
#[derive(Debug)]
pub(super) struct SnapshotReply {
    pub head: Vec<u8>,
    pub dataset: Dataset,
    pub framing: Framing,
}

impl Driver {
    /// Begins to send a snapshot; the node is notified when the connection has all of it.
    pub(super) fn send_snapshot(self: &Rc<Self>, client: ClientId, reply: SnapshotReply) {
        let clients = self.clients.borrow();
        let Some(out) = clients.get(&client).map(|client| Rc::clone(&client.out)) else { return };
        let driver = Rc::clone(self);
        task::spawn_local(async move {
            if stream_snapshot(&out, reply).await {
                driver.handle(Input::SnapshotSent { client });
            }
        });
    }
}

/// Returns false if the snapshot was not queued completely.
async fn stream_snapshot(out: &Outbound, reply: SnapshotReply) -> bool {
    let SnapshotReply { head, dataset, framing } = reply;
    let (sender, mut chunks) = mpsc::channel(CHUNKS_AHEAD);
    let delay = Duration::from_micros(u64::try_from(dataset.delay).unwrap_or(0));
    let serializer = task::spawn_blocking(move || {
        dataset.write(&mut |chunk| {
            sleep_unless_cancelled(delay, || !sender.is_closed())
                && sender.blocking_send(chunk.to_vec()).is_ok()
        })
    });
    out.push_snapshot_chunk(&head);
    match &framing {
        Framing::Marked(_) => {
            out.push_snapshot_chunk(framing.opening(0).as_bytes());
            while let Some(chunk) = chunks.recv().await {
                out.push_snapshot_chunk(&chunk);
                out.wait_for_capacity().await;
                if out.is_closing() {
                    return false;
                }
            }
        }
        Framing::Sized => {
            let mut payload = Vec::new();
            while let Some(chunk) = chunks.recv().await {
                payload.extend_from_slice(&chunk);
                if out.is_closing() {
                    return false;
                }
            }
            out.push_snapshot_chunk(framing.opening(payload.len()).as_bytes());
            out.push_snapshot_chunk(&payload);
        }
    }
    // Without the closing mark, the client cannot mistake an aborted snapshot for a complete one.
    let is_complete = serializer.await.unwrap_or(false);
    if is_complete {
        out.push_snapshot_chunk(framing.closing().as_bytes());
    }
    is_complete
}
