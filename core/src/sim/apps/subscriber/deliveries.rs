//! Compares what was published with what one subscriber received.

use alloc::collections::VecDeque;

use super::AppId;

/// How many messages are remembered. An older one that has not arrived counts as missed.
const REMEMBERED_MAX: usize = 1024;

/// What has happened to one message for one subscriber.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Delivery {
    /// It has not arrived, and neither has a later one.
    Pending,
    /// It has arrived.
    Received,
    /// A server accepted it, but a later message of the same publisher has arrived instead.
    Missed,
    /// Its publisher got an error or no reply, so it does not count as missed.
    NotPublished,
}

#[derive(Clone, Copy, Debug)]
struct Message {
    number: u64,
    publisher: AppId,
    /// `None` while the publisher waits for its reply.
    is_accepted: Option<bool>,
    is_received: bool,
    is_overtaken: bool,
}

impl Message {
    const fn delivery(&self) -> Delivery {
        match (self.is_received, self.is_accepted, self.is_overtaken) {
            (true, ..) => Delivery::Received,
            (false, Some(false), _) => Delivery::NotPublished,
            (false, Some(true), true) => Delivery::Missed,
            (false, ..) => Delivery::Pending,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Deliveries {
    messages: VecDeque<Message>,
    pub received: u64,
    /// The missed messages that are no longer remembered.
    missed_earlier: u64,
}

impl Deliveries {
    pub fn expect(&mut self, number: u64, publisher: AppId) {
        if self.messages.len() == REMEMBERED_MAX
            && let Some(oldest) = self.messages.pop_front()
        {
            self.missed_earlier +=
                u64::from(oldest.is_accepted == Some(true) && !oldest.is_received);
        }
        let message = Message {
            number,
            publisher,
            is_accepted: None,
            is_received: false,
            is_overtaken: false,
        };
        self.messages.push_back(message);
    }

    pub fn on_published(&mut self, number: u64, is_accepted: bool) {
        if let Some(message) = self.messages.iter_mut().rfind(|it| it.number == number) {
            message.is_accepted = Some(is_accepted);
        }
    }

    /// Returns how many earlier messages now count as missed.
    pub fn on_received(&mut self, number: u64) -> u64 {
        self.received += 1;
        let mut older = self.messages.iter_mut().rev();
        let Some(message) = older.find(|it| it.number == number) else { return 0 };
        message.is_received = true;
        let mut missed = 0;
        for earlier in
            older.filter(|it| it.publisher == message.publisher).take_while(|it| !it.is_overtaken)
        {
            earlier.is_overtaken = true;
            missed += u64::from(earlier.delivery() == Delivery::Missed);
        }
        missed
    }

    pub fn missed(&self) -> u64 {
        let remembered =
            self.messages.iter().map(|it| u64::from(it.delivery() == Delivery::Missed));
        self.missed_earlier + remembered.sum::<u64>()
    }

    /// The last `count` messages, the oldest first.
    pub fn latest(&self, count: usize) -> impl Iterator<Item = (u64, Delivery)> {
        let first = self.messages.len().saturating_sub(count);
        self.messages.range(first..).map(|it| (it.number, it.delivery()))
    }
}
