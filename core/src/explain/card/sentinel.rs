//! Cards about sentinels.

use super::{Card, Guard, Number, Relation};
use crate::explain::{SentinelStep, SentinelVerdict};

pub(super) fn sentinel(verdict: &SentinelVerdict) -> Card {
    let (decision, spec) = match verdict.step {
        SentinelStep::Sdown => ("sdown", SPEC_DOWN),
        SentinelStep::SdownOver | SentinelStep::OdownOver => ("up-again", SPEC_DOWN),
        SentinelStep::Odown => ("odown", SPEC_DOWN),
        SentinelStep::Stands => ("ask-votes", SPEC_EPOCHS),
        SentinelStep::Vote => ("vote", SPEC_EPOCHS),
        SentinelStep::VoteHeard => ("count-vote", SPEC_EPOCHS),
        SentinelStep::Leads => ("lead", SPEC_EPOCHS),
        SentinelStep::GivesUp => ("give-up", SPEC_EPOCHS),
        SentinelStep::Picks => ("pick", "Replica selection and priority"),
        SentinelStep::Promoted | SentinelStep::Switched => ("adopt-master", SPEC_SPREAD),
        SentinelStep::Corrects => ("correct", SPEC_SPREAD),
    };
    let mut card = Card::new(verdict.step.id(), decision, spec);
    card.subject = verdict.leader;
    card.at = Some(verdict.about);
    if let Some(guard) = guard(verdict) {
        card = card.guard(guard);
    }
    card.fact("epoch", Number::Epoch(verdict.epoch))
}

const SPEC_DOWN: &str = "SDOWN and ODOWN failure state";
const SPEC_EPOCHS: &str = "Configuration epochs";
const SPEC_SPREAD: &str = "Configuration propagation";

/// The comparison behind this decision, if there is one.
fn guard(verdict: &SentinelVerdict) -> Option<Guard> {
    let (have, needed) = (verdict.have, verdict.needed);
    Some(match verdict.step {
        SentinelStep::Sdown if have > needed => {
            let (silent, limit) = (Number::Ms(have), Number::Ms(needed));
            Guard::new("sentinel.silence", silent, Relation::Above, limit, true)
        }
        SentinelStep::Odown | SentinelStep::OdownOver => {
            Guard::at_least("sentinel.quorum", have, needed)
        }
        SentinelStep::Leads | SentinelStep::GivesUp if needed > 0 => {
            Guard::at_least("sentinel.votes", have, needed)
        }
        SentinelStep::Picks => {
            let (priority, next) = (Number::Count(have), Number::Count(needed));
            Guard::new("sentinel.priority", priority, Relation::AtMost, next, have <= needed)
        }
        SentinelStep::Sdown
        | SentinelStep::SdownOver
        | SentinelStep::Stands
        | SentinelStep::Vote
        | SentinelStep::VoteHeard
        | SentinelStep::Leads
        | SentinelStep::GivesUp
        | SentinelStep::Promoted
        | SentinelStep::Switched
        | SentinelStep::Corrects => return None,
    })
}
