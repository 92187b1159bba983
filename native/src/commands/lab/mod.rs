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
use crate::{
    lang::{Lang, t},
    platform,
    terminal::print_line,
};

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
        let address = listener.local_addr().context("cannot tell the lab's own address")?;
        let url = format!("http://{address}/");
        print_line(&format!("Slotscope lab: {url}"));
        if platform::terminal::has_own_window() {
            print_line(&t!(Lang::detect(), "lab-keep-window-open"));
        }
        if !args.no_open {
            open_browser(&url);
        }
        tokio::select! {
            result = serve::serve(listener, assets) => result.context("the lab's server failed"),
            result = signal::ctrl_c() => {
                result.context("cannot listen for Ctrl-C")?;
                print_line("");
                Ok(())
            }
        }
    })
}

/// Listens on the requested port. Without one, tries the default port and then any free port.
async fn listen(requested_port: Option<u16>) -> anyhow::Result<TcpListener> {
    let address = |port| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    match requested_port {
        Some(port) => TcpListener::bind(address(port))
            .await
            .map_err(|error| anyhow!("cannot listen on port {port} of this machine: leave out --port to get a free one ({error})")),
        None => match TcpListener::bind(address(PORT)).await {
            Ok(listener) => Ok(listener),
            Err(_) => {
                TcpListener::bind(address(0)).await.context("cannot listen on any port of this machine")
            }
        },
    }
}

/// Opens `url` in a browser, or tells the user to do so.
pub(crate) fn open_browser(url: &str) {
    if !platform::open_browser(url) {
        print_line(
            "No browser was found: open this address yourself (from another machine, through `ssh -L`).",
        );
    }
}
