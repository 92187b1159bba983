//! The message header, which describes the sender.

use core::net::IpAddr;

use super::{MsgFlags, NodeFlags, read::Reader};
use crate::{epoch::Epoch, id::NodeId};

/// The meaningful fields of a header. The slots are borrowed from a frame or a
/// [`crate::slot::SlotSet`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Header<'a> {
    /// The sender's node ID.
    pub sender: NodeId,
    /// Its client port.
    pub port: u16,
    /// Its plaintext client port when `port` is the TLS one, else 0.
    pub pport: u16,
    /// Its bus port.
    pub cport: u16,
    /// Its current epoch.
    pub current_epoch: Epoch,
    /// Its config epoch. A replica sends its master's.
    pub config_epoch: Epoch,
    /// Replication offset: produced (master) or processed (replica).
    pub offset: u64,
    /// The slots it claims, in wire order; a replica sends its master's.
    pub slots: &'a [u8; 2048],
    /// Its master. **This decides its role**, not the flags.
    pub master: Option<NodeId>,
    /// The address it announces (`cluster-announce-ip`); `None`: use the socket's.
    pub ip: Option<IpAddr>,
    /// Its node flags.
    pub flags: NodeFlags,
    /// `cluster_state` as it sees it. Redis 7.0 writes this and never reads it.
    pub state_ok: bool,
    /// The flags of this message.
    pub mflags: MsgFlags,
}

/// The fields that only decoding needs.
#[derive(Clone, Copy, Debug)]
pub(super) struct RawHeader<'a> {
    pub header: Option<Header<'a>>,
    pub version: u16,
    pub number: u16,
    pub count: u16,
    pub extensions: u16,
    pub mflags: MsgFlags,
}

/// Reads the header, or returns `None` if it is incomplete. The `header` field is `None` if a node
/// ID is malformed.
pub(super) fn read<'a>(reader: &mut Reader<'a>) -> Option<RawHeader<'a>> {
    let _signature_and_length = reader.array::<8>()?;
    let version = reader.u16()?;
    let port = reader.u16()?;
    let number = reader.u16()?;
    let count = reader.u16()?;
    let current_epoch = Epoch(reader.u64()?);
    let config_epoch = Epoch(reader.u64()?);
    let offset = reader.u64()?;
    let sender = reader.node_id()?;
    let slots = reader.array()?;
    let master_bytes = reader.array::<40>()?;
    let ip = reader.ip()?;
    let extensions = reader.u16()?;
    let _reserved = reader.array::<30>()?;
    let pport = reader.u16()?;
    let cport = reader.u16()?;
    let flags = NodeFlags(reader.u16()?);
    let [state] = *reader.array()?;
    let [mflags, _, _] = *reader.array()?;
    let mflags = MsgFlags(mflags);
    let master = NodeId::from_bytes(master_bytes);
    let is_master_valid = master.is_some() || *master_bytes == [0; 40];
    let header = sender.filter(|_| is_master_valid).map(|sender| Header {
        sender,
        port,
        pport,
        cport,
        current_epoch,
        config_epoch,
        offset,
        slots,
        master,
        ip,
        flags,
        state_ok: state == 0,
        mflags,
    });
    Some(RawHeader { header, version, number, count, extensions, mflags })
}
