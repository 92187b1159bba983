//! Errors in a sentinel's configuration, with the messages that Redis uses.

use alloc::string::String;

/// An invalid `sentinel` directive.
#[derive(Debug, thiserror::Error)]
pub(super) enum DirectiveError {
    #[error("Unrecognized sentinel configuration statement.")]
    Unknown,
    #[error("No such master with specified name.")]
    NoSuchMaster,
    #[error("Please specify yes or no for the deny-scripts-reconfig options.")]
    InvalidDenyScripts,
    #[error("Please specify yes or no for the {0} option.")]
    NotYesOrNo(String),
    #[error("Malformed Sentinel id in myid option.")]
    InvalidId,
    #[error("Quorum must be 1 or greater.")]
    InvalidQuorum,
    #[error("Invalid port number.")]
    InvalidPort,
    #[error("Can't resolve instance hostname.")]
    UnresolvedHost,
    #[error("Duplicate master name.")]
    DuplicateMaster,
    #[error("Duplicate hostname and port for replica.")]
    DuplicateReplica,
    #[error("Duplicate runid for sentinel.")]
    DuplicateSentinel,
    #[error("Same command renamed multiple times with rename-command.")]
    DuplicateRename,
    #[error("negative or zero time parameter.")]
    TimeNotPositive,
    #[error("negative time parameter.")]
    NegativeTime,
}

/// Why `SENTINEL SET` rejected an option. The reply adds the `ERR` code.
#[derive(Debug, thiserror::Error)]
pub(super) enum SetError {
    #[error("Unknown option or number of arguments for SENTINEL SET '{0}'")]
    UnknownOption(String),
    #[error("Invalid argument '{0}' for SENTINEL SET '{1}'")]
    InvalidValue(String, String),
    #[error(
        "Reconfiguration of scripts path is denied for security reasons. Check the \
         deny-scripts-reconfig configuration directive in your Sentinel configuration"
    )]
    ScriptsDenied,
    #[error("{0} script seems non existing or non executable")]
    ScriptNotExecutable(&'static str),
    #[error(transparent)]
    Directive(#[from] DirectiveError),
}
