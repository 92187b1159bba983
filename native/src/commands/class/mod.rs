//! `slotscope class`: a teacher leads the students' phones from one laptop, without accounts or internet access.
//!
//! This is the server. The pages are in `web/src/class`, and the protocol is in
//! [`slotscope_tutorial::class::protocol`]. Teacher requests must come from this machine, and must carry the key from
//! the teacher's URL.

pub(crate) mod connection_limits;
mod qr_code;
mod rate_limit;
mod results;
mod serve;
mod state;

use std::{
    io::{self, IsTerminal as _, Write as _},
    net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket},
    path::PathBuf,
    sync::Arc,
};

use anyhow::{Context as _, bail};
use clap::Args;
use slotscope_tutorial::class::protocol::{CODE_LEN, JoinInfo};
use tokio::{net::TcpListener, runtime, signal};

use self::{
    serve::{ClassServer, serve},
    state::ClassState,
};
use crate::{
    commands::lab::{self, Assets},
    platform,
    terminal::{print, print_line},
};

pub(crate) const EXAMPLES: &str = "\
Examples:
  slotscope class                         asks whether the network of this machine may join
  slotscope class --bind 192.168.1.5      lets it join, at this address of this machine
  slotscope class --bind 127.0.0.1        only this machine, to try it

Students scan the QR code that is printed, or type the address and the four letters. Nothing else of
this machine can be reached, nothing leaves the room, and Ctrl-C ends it.";

/// Differs from the port of `slotscope lab`, so that both can run at the same time.
const PORT: u16 = 7380;
/// Letters that are hard to confuse and do not spell words.
const CODE_ALPHABET: &[u8; 16] = b"BCDFGHJKLMNPRTXZ";
/// Destinations whose route reveals this machine's LAN address. The first is reserved for documentation, so it takes
/// the default route. The others are in the hotspot subnets of Linux, Windows and macOS, because a laptop that hosts
/// the network may have no default route.
const ROUTE_PROBES: [[u8; 4]; 4] =
    [[192, 0, 2, 1], [10, 42, 0, 2], [192, 168, 137, 2], [192, 168, 2, 2]];
/// Forty browsers hold six connections each.
const OPEN_FILE_LIMIT: u64 = 2000;

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct ClassArgs {
    /// The address of this machine at which students reach it; 0.0.0.0 for all of them.
    #[arg(long, value_name = "ADDRESS")]
    pub bind: Option<IpAddr>,
    /// Port of this machine [default: 7380, or a free one if that is taken].
    #[arg(long)]
    pub port: Option<u16>,
    /// All students come from one address, because a router is between them and this machine.
    #[arg(long)]
    pub behind_router: bool,
    /// Do not open the browser.
    #[arg(long)]
    pub no_open: bool,
    /// Serve the page from this folder instead of the program's own.
    #[arg(long, value_name = "DIR")]
    pub dist: Option<PathBuf>,
}

/// Serves the class until Ctrl-C.
pub(crate) fn run(args: &ClassArgs) -> anyhow::Result<()> {
    let assets = Assets::open(args.dist.as_ref())?;
    if !assets.contains("class/index.html") {
        bail!("this page was built without the classroom: `cargo lab-build` builds it");
    }
    let ip = match args.bind {
        Some(ip) => ip,
        None => prompt_for_address()?,
    };
    // If this fails, the class still works for fewer students.
    drop(platform::raise_open_file_limit(OPEN_FILE_LIMIT));
    let runtime = runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .context("cannot start the class")?;
    runtime.block_on(async {
        let (listeners, port) = listen(ip, args.port, PORT).await?;
        let (code, key) = generate_secrets()?;
        let public_ip = if ip.is_unspecified() { lan_address().unwrap_or(ip) } else { ip };
        let address = format!("http://{}", SocketAddr::new(public_ip, port));
        let link = format!("{address}/#{code}");
        let qr = qr_code::encode(&link)?;
        let join_info = JoinInfo {
            address: address.clone(),
            code: code.clone(),
            qr_size: qr.size(),
            qr_path: qr_code::to_svg_path(&qr),
        };
        let teacher_url = format!("http://127.0.0.1:{port}/class/teach.html#{key}");
        print_instructions(ip, &teacher_url, &address, &code, &qr);
        if !args.no_open {
            lab::open_browser(&teacher_url);
        }
        let state = ClassState::new(code, args.behind_router);
        let class = Arc::new(ClassServer::new(assets, state, key, join_info, args.behind_router));
        tokio::select! {
            result = serve(listeners, class) => result.context("the class's server failed"),
            result = signal::ctrl_c() => {
                result.context("cannot listen for Ctrl-C")?;
                print_line("");
                Ok(())
            }
        }
    })
}

/// Asks whether to listen on the LAN. Without a terminal to ask on, listens on loopback only.
fn prompt_for_address() -> anyhow::Result<IpAddr> {
    let loopback = IpAddr::from(Ipv4Addr::LOCALHOST);
    let Some(lan_ip) = lan_address() else { return Ok(loopback) };
    if !io::stdin().is_terminal() || !io::stdout().is_terminal() {
        return Ok(loopback);
    }
    print(&format!("Let everybody in the network of {lan_ip} join while this is running? [y/N] "));
    io::stdout().flush()?;
    let mut reply = String::new();
    io::stdin().read_line(&mut reply)?;
    let is_allowed = matches!(reply.trim(), "y" | "Y" | "yes");
    Ok(if is_allowed { lan_ip } else { loopback })
}

/// This machine's LAN address. Connecting a UDP socket sends nothing: it only selects a route.
fn lan_address() -> Option<IpAddr> {
    let source_for = |target: [u8; 4]| {
        let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
        socket.connect((Ipv4Addr::from(target), 9)).ok()?;
        let ip = socket.local_addr().ok()?.ip();
        (!ip.is_loopback() && !ip.is_unspecified()).then_some(ip)
    };
    ROUTE_PROBES.into_iter().find_map(source_for)
}

/// Listens on `ip` and on loopback, with the same port for both.
pub(crate) async fn listen(
    ip: IpAddr,
    requested_port: Option<u16>,
    default_port: u16,
) -> anyhow::Result<(Vec<TcpListener>, u16)> {
    let mut addresses = vec![IpAddr::from(Ipv4Addr::LOCALHOST)];
    if ip.is_unspecified() {
        addresses = vec![ip];
    } else if !ip.is_loopback() {
        addresses.push(ip);
    }
    let ports = requested_port.map_or_else(|| vec![default_port, 0], |port| vec![port]);
    let mut last_error = None;
    'ports: for mut port in ports {
        let mut listeners = Vec::new();
        for address in &addresses {
            match TcpListener::bind((*address, port)).await {
                Ok(listener) => {
                    port = listener.local_addr()?.port();
                    listeners.push(listener);
                }
                Err(error) => {
                    last_error = Some((*address, port, error));
                    continue 'ports;
                }
            }
        }
        return Ok((listeners, port));
    }
    let (address, port, error) = last_error.context("there is no port to listen on")?;
    let advice = match error.kind() {
        io::ErrorKind::AddrNotAvailable => "give --bind an address of this machine",
        _ => "leave out --port to get a free one",
    };
    bail!("cannot listen on port {port} of {address}: {advice} ({error})")
}

/// Generates the join code and the teacher's key.
fn generate_secrets() -> anyhow::Result<(String, String)> {
    let mut bytes = [0; CODE_LEN + 16];
    getrandom::fill(&mut bytes).context("the system gives no random numbers")?;
    let (code, key) = bytes.split_at(CODE_LEN);
    let letter = |byte: &u8| char::from(CODE_ALPHABET[usize::from(byte % 16)]);
    let key = key.iter().map(|byte| format!("{byte:02x}")).collect();
    Ok((code.iter().map(letter).collect(), key))
}

fn print_instructions(
    ip: IpAddr,
    teacher_url: &str,
    address: &str,
    code: &str,
    qr: &qrcodegen::QrCode,
) {
    print_line(&format!("You:      {teacher_url}"));
    print_line(&format!("Students: {address}   letters: {code}"));
    if ip.is_loopback() {
        print_line(
            "Only this machine can join. To let others join, run: slotscope class --bind ADDRESS",
        );
    } else if io::stdout().is_terminal() {
        crate::terminal::print_raw(&qr_code::to_terminal(qr));
    }
    print_line(
        "Ctrl-C ends the class. To keep its answers, first press “Save the results” under “More”.",
    );
}
