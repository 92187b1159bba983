//! The database that the lock protects. It sees only tokens, and knows nothing about the lock.

#[derive(Clone, Debug, Default)]
pub(super) struct Store {
    pub highest_token: Option<u64>,
}

impl Store {
    /// Returns whether a write is accepted. An equal token is, since a holder may write many times.
    pub fn write(&mut self, token: Option<u64>) -> bool {
        self.highest_token = self.highest_token.max(token);
        token.is_none() || token == self.highest_token
    }
}
