//! The state of the form that makes a drill from the reader's own outage.

use slotscope_tutorial::{
    Lang,
    drill::{
        Source, Variant,
        pasted_outage::{self, Candidate, Outage},
    },
};

use crate::worker::drill::{DrillError, new_run_fragment};

/// An edit of the form.
#[derive(Clone, Debug)]
pub enum OutageMsg {
    /// The field for `CLUSTER NODES` holds this text now.
    Pasted(String),
    /// The checkbox of the server with this port was clicked.
    ServerToggled(u16),
    /// The checkbox for servers that never come back was clicked.
    PermanentToggled,
}

/// The form.
#[derive(Debug, Default)]
pub struct OutageForm {
    /// The reader's input.
    pub outage: Outage,
}

impl OutageForm {
    /// Applies an edit.
    pub fn update(&mut self, msg: OutageMsg) {
        let outage = &mut self.outage;
        match msg {
            OutageMsg::Pasted(text) => (outage.nodes, outage.died) = (text, Vec::new()),
            OutageMsg::ServerToggled(port) if outage.died.contains(&port) => {
                outage.died.retain(|other| *other != port);
            }
            OutageMsg::ServerToggled(port) => outage.died.push(port),
            OutageMsg::PermanentToggled => outage.is_permanent ^= true,
        }
    }

    /// The servers in the pasted text, and remarks about that text.
    ///
    /// # Errors
    /// The text does not describe a cluster that can be simulated.
    pub fn servers(&self, lang: Lang) -> Result<(Vec<Candidate>, Vec<String>), DrillError> {
        pasted_outage::servers(&self.outage.nodes, lang).map_err(DrillError::setup)
    }

    /// The URL fragment that starts the drill; `None` until a server is ticked.
    #[must_use]
    pub fn start_fragment(&self) -> Option<String> {
        (!self.outage.died.is_empty())
            .then(|| new_run_fragment(Source::Pasted(self.outage.clone()), Variant::default()))
    }
}
