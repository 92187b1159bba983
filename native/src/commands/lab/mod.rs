//! `slotscope lab`: the page, served on loopback.

mod assets;
pub(crate) mod serve;

use std::{
    net::{Ipv4Addr, SocketAddr},
    path::PathBuf,
};

use anyhow::{Context as _, anyhow};
use clap::Args;
use tokio::{net::TcpListener, runtime, signal};

pub(crate) use self::assets::Assets;
use crate::{lang::Lang, platform, terminal::say};

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct LabArgs {
    /// Port of this machine to serve the lab on [default: 7379, or a free one if that is taken].
    #[arg(long)]
    pub port: Option<u16>,
    /// Do not open the browser.
    #[arg(long)]
    pub no_open: bool,
    /// Serve the page from this folder instead of the program's own.
    #[arg(long, value_name = "DIR")]
    pub dist: Option<PathBuf>,
}

/// The lab's port, unless it is taken.
pub(crate) const PORT: u16 = 7379;

/// Serves the lab until Ctrl-C.
pub(crate) fn run(args: &LabArgs) -> anyhow::Result<()> {
    let assets = Assets::open(args.dist.as_ref())?;
    let runtime = runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .context("cannot start the lab")?;
    runtime.block_on(async {
        let listener = listen(args.port).await?;
        let at = listener.local_addr().context("cannot tell the lab's own address")?;
        let url = format!("http://{at}/");
        say(&format!("Slotscope lab: {url}"));
        if platform::terminal::has_own_window() {
            say(Lang::here().pick(
                "Keep this window open while you use the lab.",
                "使用实验台期间，请不要关闭这个窗口。",
            ));
        }
        if !args.no_open {
            open_browser(&url);
        }
        tokio::select! {
            ended = serve::serve(listener, assets) => ended.context("the lab's server failed"),
            stopped = signal::ctrl_c() => {
                stopped.context("cannot listen for Ctrl-C")?;
                say("");
                Ok(())
            }
        }
    })
}

/// The port that was asked for; else the usual one, or any free one if that is taken.
async fn listen(asked: Option<u16>) -> anyhow::Result<TcpListener> {
    let at = |port| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    match asked {
        Some(port) => TcpListener::bind(at(port))
            .await
            .map_err(|error| anyhow!("cannot listen on port {port} of this machine: leave out --port to get a free one ({error})")),
        None => match TcpListener::bind(at(PORT)).await {
            Ok(listener) => Ok(listener),
            Err(_) => {
                TcpListener::bind(at(0)).await.context("cannot listen on any port of this machine")
            }
        },
    }
}

/// Opens the page, or says how to get there.
pub(crate) fn open_browser(url: &str) {
    if !platform::open_browser(url) {
        say(
            "No browser was found: open this address yourself (from another machine, through `ssh -L`).",
        );
    }
}
