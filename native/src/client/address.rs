//! Connection parameters: host, port, database, user and password.

use anyhow::{Context as _, anyhow, bail};

/// A server's address and credentials.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    pub host: String,
    pub port: u16,
    pub db: u32,
    pub user: Option<String>,
    pub pass: Option<String>,
}

impl Default for Address {
    fn default() -> Self {
        Self { host: "127.0.0.1".into(), port: 6379, db: 0, user: None, pass: None }
    }
}

impl Address {
    /// The AUTH command, if there is a password.
    pub(crate) fn auth_command(&self) -> Option<Vec<&str>> {
        let pass = self.pass.as_deref()?;
        Some(["AUTH"].into_iter().chain(self.user.as_deref()).chain([pass]).collect())
    }
}

/// `host:port`, with brackets around an address that has colons itself.
impl std::fmt::Display for Address {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.host.contains(':') {
            write!(f, "[{}]:{}", self.host, self.port)
        } else {
            write!(f, "{}:{}", self.host, self.port)
        }
    }
}

/// Parses `redis://user:password@host:port/database` into `to`. Missing parts keep their values.
pub(crate) fn parse_uri(uri: &str, to: &mut Address) -> anyhow::Result<()> {
    if uri.starts_with("rediss://") {
        bail!("slotscope cli does not speak TLS: use redis:// instead of rediss://");
    }
    let Some(mut rest) = uri.strip_prefix("redis://") else {
        bail!("Invalid URI scheme\nIt looks like this: redis://127.0.0.1:7000");
    };
    if let Some((userinfo, after)) = rest.split_once('@') {
        let (user, pass) = match userinfo.split_once(':') {
            Some((user, pass)) => (Some(user), pass),
            None => (None, userinfo),
        };
        if let Some(user) = user.filter(|user| !user.is_empty()) {
            to.user = Some(percent_decode(user)?);
        }
        to.pass = Some(percent_decode(pass)?);
        rest = after;
    }
    let (authority, db) = rest.split_once('/').unwrap_or((rest, ""));
    let (host, port) = match authority.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((host, port)) => (host, port.trim_start_matches(':')),
        None => authority.split_once(':').unwrap_or((authority, "")),
    };
    if !host.is_empty() {
        to.host = host.into();
    }
    if !port.is_empty() {
        to.port = port.parse().map_err(|_| anyhow!("'{port}' is no port"))?;
    }
    if !db.is_empty() {
        to.db = db.parse().map_err(|_| anyhow!("'{db}' is no number of a database"))?;
    }
    Ok(())
}

/// Decodes percent escapes: `%40` is `@`.
fn percent_decode(text: &str) -> anyhow::Result<String> {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let code = part.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok());
        bytes.push(code.context("Illegal character in URI encoding")?);
        bytes.extend_from_slice(part.get(2..).unwrap_or_default().as_bytes());
    }
    String::from_utf8(bytes).map_err(|_| anyhow!("Illegal character in URI encoding"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_parts_of_a_uri_keep_their_defaults() {
        let read = |uri: &str| {
            let mut address = Address::default();
            parse_uri(uri, &mut address).map(|()| address)
        };
        let all = read("redis://me:p%40ss@host:7000/3").unwrap();
        assert_eq!((all.to_string().as_str(), all.db), ("host:7000", 3));
        assert_eq!(all.auth_command().unwrap(), ["AUTH", "me", "p@ss"]);
        assert_eq!(read("redis://").unwrap(), Address::default());
        assert_eq!(read("redis://:x@").unwrap().auth_command().unwrap(), ["AUTH", "x"]);
        assert_eq!(read("redis://h").unwrap().host, "h");
        for invalid in ["http://h", "redis://h:x", "redis://%4@h", "redis://h/x", "rediss://h"] {
            assert!(read(invalid).is_err(), "{invalid}");
        }
    }
}
