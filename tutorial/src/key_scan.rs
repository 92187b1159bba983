//! `redis-cli --hotkeys` and `--bigkeys`, for the program and for the page's terminal.
//!
//! Both scan one server and ask about each key. The output is that of `redis-cli` 7.0, because
//! people filter it with `grep`.

use slotscope_core::client::{Value, quoted};

/// The number of hot keys in the summary.
const HOT_KEYS_MAX: usize = 16;

/// Each type, the command for its size, and the unit of that size, in the order of the summary.
const TYPES: [(&str, &str, &str); 6] = [
    ("list", "LLEN", "items"),
    ("hash", "HLEN", "fields"),
    ("string", "STRLEN", "bytes"),
    ("stream", "XLEN", "entries"),
    ("set", "SCARD", "members"),
    ("zset", "ZCARD", "members"),
];

/// What a scan looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyScan {
    /// `--hotkeys`: the keys with the highest `OBJECT FREQ`.
    Hot,
    /// `--bigkeys`: the biggest key of each type.
    Big,
}

/// The connection and the output of a scan.
pub trait ScanIo {
    /// Sends a command. Returns `None` if no reply comes.
    fn request(&mut self, args: &[&[u8]]) -> Option<Value>;
    /// Prints whole lines. Returns `None` if the output is closed.
    fn print(&mut self, text: &str) -> Option<()>;
}

/// Why a scan ended early.
#[derive(Debug, thiserror::Error)]
pub enum ScanError {
    /// The connection or the output failed.
    #[error("I/O error")]
    Io,
    /// The server replied with an error, or with an unexpected type.
    #[error("{context}: {reply}")]
    Reply {
        /// What `redis-cli` prints before the reply.
        context: &'static str,
        /// The reply as text.
        reply: String,
    },
}

impl KeyScan {
    /// Scans the keys that match `pattern`, and prints the findings and a summary.
    ///
    /// # Errors
    /// The connection fails or the server refuses a command, as it does with `OBJECT FREQ` unless
    /// it has an LFU policy.
    pub fn run(self, pattern: Option<&str>, io: &mut dyn ScanIo) -> Result<(), ScanError> {
        let (adjective, findings): (_, &mut dyn Findings) = match self {
            Self::Hot => ("hot", &mut HotKeys::default()),
            Self::Big => ("biggest", &mut BigKeys::default()),
        };
        let total = count(&request(io, &[b"DBSIZE"], "Couldn't determine DBSIZE")?);
        let heading = format!(
            "\n# Scanning the entire keyspace to find {adjective} keys as well as\n\
             # average sizes per key type.  You can use -i 0.1 to sleep 0.1 sec\n\
             # per 100 SCAN commands (not usually needed).\n\n"
        );
        io.print(&heading).ok_or(ScanError::Io)?;
        let (mut cursor, mut sampled) = (b"0".to_vec(), 0);
        loop {
            let progress = ratio(100 * sampled, total);
            let mut args: Vec<&[u8]> = vec![b"SCAN", &cursor];
            args.extend(pattern.into_iter().flat_map(|it| ["MATCH", it]).map(str::as_bytes));
            let reply = request(io, &args, "SCAN error")?;
            let Some([Value::Bulk(next), Value::Array(keys)]) = reply.as_array() else {
                return Err(ScanError::Reply { context: "SCAN error", reply: reply.to_text() });
            };
            for key in keys.iter().filter_map(Value::as_bytes) {
                sampled += 1;
                if let Some(line) = findings.add(key, io)? {
                    io.print(&format!("[{progress:05.2}%] {line}\n")).ok_or(ScanError::Io)?;
                }
            }
            cursor.clone_from(next);
            if cursor == b"0" {
                break;
            }
        }
        let summary = findings.summary(sampled);
        io.print(&format!(
            "\n-------- summary -------\n\nSampled {sampled} keys in the keyspace!\n{summary}"
        ))
        .ok_or(ScanError::Io)
    }
}

trait Findings {
    /// Measures a key. Returns a line to print if the key is among the top ones so far.
    fn add(&mut self, key: &[u8], io: &mut dyn ScanIo) -> Result<Option<String>, ScanError>;
    fn summary(&self, sampled: u64) -> String;
}

/// Counters and quoted names, the highest counter first.
#[derive(Default)]
struct HotKeys(Vec<(u64, String)>);

impl Findings for HotKeys {
    fn add(&mut self, key: &[u8], io: &mut dyn ScanIo) -> Result<Option<String>, ScanError> {
        let counter = count(&request(io, &[b"OBJECT", b"FREQ", key], "Error")?);
        let rank = self.0.partition_point(|(other, _)| *other >= counter);
        if counter == 0 || rank == HOT_KEYS_MAX {
            return Ok(None);
        }
        let name = quoted(key);
        let line = format!("Hot key '{name}' found so far with counter {counter}");
        self.0.insert(rank, (counter, name));
        self.0.truncate(HOT_KEYS_MAX);
        Ok(Some(line))
    }

    fn summary(&self, _: u64) -> String {
        let mut text = String::new();
        for (counter, name) in &self.0 {
            text += &format!("hot key found with counter: {counter}\tkeyname: {name}\n");
        }
        text
    }
}

#[derive(Default)]
struct BigKeys {
    name_bytes: u64,
    /// In the order of [`TYPES`].
    types: [TypeTotals; TYPES.len()],
}

#[derive(Default)]
struct TypeTotals {
    keys: u64,
    size: u64,
    /// A size and a quoted name.
    biggest: Option<(u64, String)>,
}

impl Findings for BigKeys {
    fn add(&mut self, key: &[u8], io: &mut dyn ScanIo) -> Result<Option<String>, ScanError> {
        self.name_bytes += key.len() as u64;
        let reply = request(io, &[b"TYPE", key], "TYPE returned an error")?;
        // The key may be gone by now, or have the type of a module.
        let Some(at) = TYPES.iter().position(|(kind, ..)| reply.as_str() == Some(kind)) else {
            return Ok(None);
        };
        let ((kind, command, unit), totals) = (TYPES[at], &mut self.types[at]);
        // An error only means that the key has changed since TYPE.
        let size = count(&io.request(&[command.as_bytes(), key]).ok_or(ScanError::Io)?);
        totals.keys += 1;
        totals.size = totals.size.saturating_add(size);
        if size <= totals.biggest.as_ref().map_or(0, |(biggest, _)| *biggest) {
            return Ok(None);
        }
        let (_, name) = totals.biggest.insert((size, quoted(key)));
        Ok(Some(format!("Biggest {kind:<6} found so far '{name}' with {size} {unit}")))
    }

    fn summary(&self, sampled: u64) -> String {
        let (mut biggest, mut averages) = (String::new(), String::new());
        for ((kind, _, unit), totals) in TYPES.iter().zip(&self.types) {
            if let Some((size, name)) = &totals.biggest {
                biggest += &format!("Biggest {kind:>6} found '{name}' has {size} {unit}\n");
            }
            let TypeTotals { keys, size, .. } = *totals;
            let (share, mean) = (ratio(100 * keys, sampled), ratio(size, keys));
            averages += &format!(
                "{keys} {kind}s with {size} {unit} ({share:05.2}% of keys, avg size {mean:.2})\n"
            );
        }
        let (bytes, mean) = (self.name_bytes, ratio(self.name_bytes, sampled));
        format!("Total key length in bytes is {bytes} (avg len {mean:.2})\n\n{biggest}\n{averages}")
    }
}

/// Sends a command whose error reply ends the scan.
fn request(io: &mut dyn ScanIo, args: &[&[u8]], context: &'static str) -> Result<Value, ScanError> {
    match io.request(args) {
        None => Err(ScanError::Io),
        Some(Value::Error(reply)) => Err(ScanError::Reply { context, reply }),
        Some(reply) => Ok(reply),
    }
}

/// An integer reply, or 0 for any other.
fn count(reply: &Value) -> u64 {
    reply.as_int().and_then(|n| n.try_into().ok()).unwrap_or(0)
}

#[expect(clippy::cast_precision_loss, reason = "printed with two decimals")]
fn ratio(part: u64, whole: u64) -> f64 {
    if whole == 0 { 0.0 } else { part as f64 / whole as f64 }
}
