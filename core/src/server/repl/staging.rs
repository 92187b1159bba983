//! Loads a master's snapshot incrementally into a separate dataset.
//!
//! The old data stays until the last byte is verified, so a truncated or corrupt snapshot loses
//! nothing. Only the bytes of the current incomplete key are buffered.

use alloc::vec::Vec;

use crate::{
    server::{
        formats::rdb::{Item, Loader, RdbError, Step},
        store::{Databases, Value},
    },
    slot::key_slot,
    time::UnixMillis,
};

/// A partially loaded snapshot.
#[derive(Clone, Debug, Default)]
pub(crate) struct Staging {
    loader: Loader,
    has_ended: bool,
    /// The configured number of databases.
    databases: u32,
    /// The keys, expired ones too: a replica hides them and waits for the master's DEL.
    pub store: Databases,
    /// The auxiliary fields.
    pub fields: Vec<(Vec<u8>, Vec<u8>)>,
    /// The number of function libraries, which are skipped.
    pub libraries: usize,
    /// Keys read.
    pub keys: u64,
}

/// A snapshot has about ten fields; more must not fill the memory.
const FIELDS_MAX: usize = 64;

impl Staging {
    /// Creates an empty staging area that accepts up to `databases` databases.
    pub fn new(databases: u32) -> Self {
        Self { databases, ..Self::default() }
    }

    /// Loads the next chunk. The snapshot must end exactly with the `last` chunk.
    pub fn feed(&mut self, chunk: &[u8], last: bool) -> Result<(), RdbError> {
        self.loader.feed(chunk);
        while !self.has_ended {
            match self.loader.next_item(last)? {
                Step::Hungry => return Ok(()),
                Step::End => self.has_ended = true,
                Step::Item(item) => self.load_item(item)?,
            }
        }
        if self.loader.rest().is_empty() {
            return Ok(());
        }
        Err(RdbError::Damaged { at: self.loader.position(), what: "something behind the end" })
    }

    fn load_item(&mut self, item: Item) -> Result<(), RdbError> {
        match item {
            Item::Aux(key, value) => {
                if self.fields.len() < FIELDS_MAX {
                    self.fields.push((key, value));
                }
            }
            Item::Sizes { .. } => {}
            Item::Database(n) => self.store.select(RdbError::check_database(n, self.databases)?),
            Item::Function(_) => self.libraries += 1,
            // Redis skips collections without elements too.
            Item::Entry { value, .. } if value.is_empty() => {}
            Item::Entry { key, value, expire_ms } => {
                let at = self.loader.position();
                let value =
                    Value::from_object(value).map_err(|what| RdbError::Damaged { at, what })?;
                self.keys += 1;
                self.store.insert(key_slot(&key), &key, value, expire_ms.map(UnixMillis));
            }
        }
        Ok(())
    }
}
