//! The lines that control publishers and subscribers.

use alloc::{format, string::String, vec::Vec};

use crate::{
    sim::{
        HostIdx, OperationError, Unit,
        apps::{Target, validate_name},
        options::{Limit, Options, format_server, parse_server},
    },
    slot::key_slot,
};

const EVERY: Limit = Limit::new("every", Unit::Millis, 20, 60_000);
const RETRY: Limit = Limit::new("retry", Unit::Millis, 100, 60_000);
const RETRY_DEFAULT_MS: u64 = 1000;

const USAGE: &str = "subscriber start|publisher NAME … | subscriber publish NAME";
const START: &str = "subscriber start NAME [channel NAME] [sharded yes] [server PORT] [retry TIME]";
const PUBLISHER: &str =
    "subscriber publisher NAME [channel NAME] [sharded yes] [server PORT] [every TIME]";

/// A channel, and the server through which an application uses it.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct Channel {
    /// Its name.
    pub name: String,
    /// Whether it is used with `SPUBLISH` and `SSUBSCRIBE`.
    pub is_sharded: bool,
    /// `None` for the master of the channel's slot.
    pub server: Option<HostIdx>,
}

impl Channel {
    fn parse(options: &mut Options<'_>, ports: &[u16]) -> Result<Self, OperationError> {
        Ok(Self {
            name: options.text("channel").unwrap_or("foo").into(),
            is_sharded: options.flag("sharded")?.unwrap_or(false),
            server: options.text("server").map(|port| parse_server(port, ports)).transpose()?,
        })
    }

    fn format(&self, ports: &[u16]) -> String {
        let sharded = if self.is_sharded { " sharded yes" } else { "" };
        let server = self.server.map(|host| format!(" server {}", format_server(host, ports)));
        format!("channel {}{sharded}{}", self.name, server.unwrap_or_default())
    }

    /// A sharded channel and a plain one of the same name are different channels.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.name == other.name && self.is_sharded == other.is_sharded
    }

    pub(super) fn target(&self) -> Target {
        self.server.map_or_else(|| Target::Master(key_slot(self.name.as_bytes())), Target::Server)
    }
}

/// An operation on a publisher or a subscriber.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum SubscriberOperation {
    /// Starts a subscriber.
    Start {
        /// Its name.
        app: String,
        /// What it subscribes to.
        channel: Channel,
        /// The time between two checks of its connection, or two attempts to subscribe.
        retry_ms: u64,
    },
    /// Starts a publisher.
    Publisher {
        /// Its name.
        app: String,
        /// Where it publishes.
        channel: Channel,
        /// The time between two messages, if it publishes by itself.
        every_ms: Option<u64>,
    },
    /// Publishes the next message.
    Publish {
        /// The publisher's name.
        app: String,
    },
}

impl SubscriberOperation {
    /// Parses the words after `subscriber`.
    ///
    /// # Errors
    /// The line is malformed, names an unknown server, or exceeds a limit.
    pub fn parse(args: &[&str], ports: &[u16]) -> Result<Self, OperationError> {
        match *args {
            ["start", app, ref rest @ ..] => {
                let mut options = Options::new(rest, START)?;
                let channel = Channel::parse(&mut options, ports)?;
                let retry_ms = options.number(RETRY)?.unwrap_or(RETRY_DEFAULT_MS);
                options.finish().map(|()| Self::Start { app: app.into(), channel, retry_ms })
            }
            ["publisher", app, ref rest @ ..] => {
                let mut options = Options::new(rest, PUBLISHER)?;
                let channel = Channel::parse(&mut options, ports)?;
                let every_ms = options.number(EVERY)?;
                options.finish().map(|()| Self::Publisher { app: app.into(), channel, every_ms })
            }
            ["publish", app] => Ok(Self::Publish { app: app.into() }),
            _ => Err(OperationError::Usage(USAGE)),
        }
    }

    /// Checks all values against their limits.
    ///
    /// # Errors
    /// The first value that is not allowed.
    pub fn validate(&self) -> Result<(), OperationError> {
        match self {
            Self::Start { app, channel, retry_ms } => {
                validate_name(app).and(validate_name(&channel.name)).and(RETRY.check(*retry_ms))
            }
            Self::Publisher { app, channel, every_ms } => {
                validate_name(app).and(validate_name(&channel.name))?;
                every_ms.map_or(Ok(()), |ms| EVERY.check(ms))
            }
            Self::Publish { app } => validate_name(app),
        }
    }

    /// The machines that it refers to.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostIdx> {
        match self {
            Self::Start { channel, .. } | Self::Publisher { channel, .. } => {
                channel.server.into_iter().collect()
            }
            Self::Publish { .. } => Vec::new(),
        }
    }

    /// The line as it is typed.
    #[must_use]
    pub fn to_line(&self, ports: &[u16]) -> String {
        match self {
            Self::Start { app, channel, retry_ms } => {
                format!(
                    "subscriber start {app} {} {}",
                    channel.format(ports),
                    RETRY.format(*retry_ms)
                )
            }
            Self::Publisher { app, channel, every_ms } => {
                let every = every_ms.map(|ms| format!(" {}", EVERY.format(ms))).unwrap_or_default();
                format!("subscriber publisher {app} {}{every}", channel.format(ports))
            }
            Self::Publish { app } => format!("subscriber publish {app}"),
        }
    }
}
