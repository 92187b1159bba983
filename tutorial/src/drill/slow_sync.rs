//! Makes a full sync take time in the simulator, which sends a snapshot as one packet.
//!
//! The link between master and replica is slow for the moment in which that packet leaves. The cluster bus
//! between the two keeps working, so the replica accepts `CLUSTER FAILOVER` and times out, as a real one does.

use slotscope_core::{
    sim::{Action, HostIdx},
    time::Instant,
};

use super::world::DrillWorld;

/// The log lines of a replica that requests a sync (with or without cached data, hence no first
/// letter), and of the master that receives the request.
const REQUESTED: &str = "artial resynchronization";
const RECEIVED: &str = "asks for synchronization";
/// A replica that has not requested a sync this long after its start cannot reach a master.
const REQUEST_TIMEOUT_MS: u64 = 2000;
/// The minimum interval between two checks of the log.
const STEP_MIN_US: u32 = 100;

impl DrillWorld {
    /// If the server that has just started is a replica, its full sync takes as long as the plan says.
    pub(super) fn delay_full_sync(&mut self, replica: HostIdx) {
        let Ok(delay_us @ 1..) = u32::try_from(self.drill.script.sync_ms * 1000) else { return };
        let master = self.world.snapshot(replica).and_then(|view| view.myself().master);
        let Some(master) = master.and_then(|id| self.world.host_of(id)) else { return };
        let Some(usual_us) = self.world.way_us(master, replica) else { return };
        let step_us = (usual_us / 2).max(STEP_MIN_US);
        if self.wait_for_log(replica, REQUESTED, step_us) {
            self.act(Action::Latency(master, replica, delay_us));
            self.wait_for_log(master, RECEIVED, step_us);
            self.act(Action::Latency(master, replica, usual_us));
        }
    }

    /// Whether the server logs this text in time.
    fn wait_for_log(&mut self, host: HostIdx, text: &str, step_us: u32) -> bool {
        let port = self.drill.script.plan.nodes[usize::from(host.0)].port;
        let (first, deadline) = (self.monitoring.log.len(), self.now().plus_ms(REQUEST_TIMEOUT_MS));
        while self.now() < deadline {
            self.advance_to(Instant::from_micros(self.now().as_micros() + u64::from(step_us)));
            let mut lines = self.monitoring.log[first..].iter();
            if lines.any(|line| line.port == port && line.text.contains(text)) {
                return true;
            }
        }
        false
    }
}
