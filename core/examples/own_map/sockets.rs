//! A minimal driver: threads read the sockets, and one loop owns the member, the map and the queue.

use std::{
    collections::BTreeMap,
    fs::{self, File},
    hash::{BuildHasher as _, RandomState},
    io::{self, Read as _, Write as _},
    net::{IpAddr, Ipv4Addr, Shutdown, TcpListener, TcpStream},
    path::Path,
    sync::mpsc::{self, Sender},
    thread,
    time::{self, Duration, SystemTime},
};

use slotscope_core::{
    cluster::{Member, bus},
    config::Config,
    endpoint::Addr,
    id::LinkId,
    io::{DownReason, Effect, Input, Leaving, Outbox, Queue, Wait},
    rng::{Rng, Seed},
    server::resp::{Parser, ReplyBuf},
    time::{Instant, Now, UnixMillis},
};

use super::map::{Map, Request};

const LOCALHOST: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);
/// The frame size limit, larger than any heartbeat.
const FRAME_MAX: u64 = 1 << 20;
/// A peer that does not read must not stop the loop for long.
const WRITE_TIMEOUT: Duration = Duration::from_secs(1);

/// A reply for a client's thread, and whether the request was ASKING.
type Response = (Vec<u8>, bool);

/// Messages from the connection threads to the main loop.
enum Event {
    Linked(LinkId, TcpStream),
    Frame(LinkId, Vec<u8>),
    Down(LinkId),
    Request(Vec<Vec<u8>>, bool, Sender<Response>),
}

/// Serves clients on `port` and the bus on `port` + 10000, forever. `file` is the node's
/// `nodes.conf`.
pub(super) fn serve(port: u16, file: &Path) -> io::Result<()> {
    let (events, inbox) = mpsc::channel();
    listen(port, &events, |_, stream, events| {
        serve_client(stream, events);
    })?;
    listen(port + 10_000, &events, |n, stream, events| {
        read_frames(LinkId::accepted(n), Ok(stream), events);
    })?;
    let started = time::Instant::now();
    let config = Config { port, cluster_enabled: true, ..Config::default() };
    let rng = Rng::new(Seed::from_u64(RandomState::new().hash_one(port)));
    let mut map = Map { keys: BTreeMap::new(), config, rng };
    let (mut out, mut queue, mut links) = (Outbox::new(), Queue::default(), BTreeMap::new());
    let mut member = match fs::read_to_string(file) {
        Ok(image) => Member::restore(&image, &mut map, clocks(started), &mut out)
            .map_err(|error| io::Error::other(format!("{}: {error}", file.display())))?,
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        Err(_) => Member::new(&mut map, clocks(started), &mut out),
    };
    println!("I am {}", member.id());
    loop {
        queue.take(&mut out);
        perform_effects(&mut queue, clocks(started), &mut links, file, &events)?;
        let timeout_ms = member.next_wake().ms_since(clocks(started).mono) + 1;
        let event = inbox.recv_timeout(Duration::from_millis(timeout_ms));
        let now = clocks(started);
        let mut deliver = |input: Input<'_>| member.handle(&mut map, now, input, &mut out);
        deliver(Input::Wake);
        match event {
            Err(_) => {}
            Ok(Event::Linked(link, stream)) => {
                let from = stream.peer_addr().map_or(0, |from| from.port());
                links.insert(link, stream);
                deliver(if link.is_accepted() {
                    Input::LinkAccepted {
                        link,
                        remote: Addr { ip: LOCALHOST, port: from },
                        local: LOCALHOST,
                    }
                } else {
                    Input::LinkUp { link, local: LOCALHOST }
                });
            }
            Ok(Event::Frame(link, bytes)) => deliver(Input::Frame { link, bytes: &bytes }),
            Ok(Event::Down(link)) => {
                links.remove(&link);
                deliver(Input::LinkDown { link, why: DownReason::Closed });
            }
            Ok(Event::Request(args, mut is_asking, to)) => {
                let mut reply = ReplyBuf::new();
                let request = Request { args: &args, is_asking: &mut is_asking, reply: &mut reply };
                map.execute(&mut member, now, request, &mut out);
                queue.take_with(&mut out, Wait::File, (to, (reply.take(), is_asking)));
            }
        }
    }
}

/// Performs the effects that the queue releases.
fn perform_effects(
    queue: &mut Queue<(Sender<Response>, Response)>,
    now: Now,
    links: &mut BTreeMap<LinkId, TcpStream>,
    file: &Path,
    events: &Sender<Event>,
) -> io::Result<()> {
    while let Some(next) = queue.next(now.mono) {
        match next {
            Leaving::Replies((to, response)) => drop(to.send(response)),
            Leaving::Effect(Effect::Persist { image, .. }) => {
                let temp = file.with_extension("new");
                fs::write(&temp, image.0.as_bytes())?;
                File::open(&temp)?.sync_all()?;
                fs::rename(&temp, file)?;
                queue.persisted();
            }
            Leaving::Effect(Effect::Dial { link, to, .. }) => {
                let events = events.clone();
                thread::spawn(move || {
                    read_frames(link, TcpStream::connect((to.ip, to.port)), &events);
                });
            }
            Leaving::Effect(Effect::Send { link, frame }) => {
                if let Some(stream) = links.get_mut(&link)
                    && stream.write_all(&frame).is_err()
                {
                    // The link's reader thread then reports it as down.
                    drop(stream.shutdown(Shutdown::Both));
                }
            }
            Leaving::Effect(Effect::Hangup { link, .. }) => {
                drop(links.remove(&link).map(|stream| stream.shutdown(Shutdown::Both)));
            }
            Leaving::Effect(Effect::Log { line, .. }) => println!("{line}"),
            // The protocol asks for nothing else that matters here.
            Leaving::Effect(_) => {}
        }
    }
    Ok(())
}

fn clocks(started: time::Instant) -> Now {
    let wall = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    let ms = |time: Duration| u64::try_from(time.as_millis()).unwrap_or(u64::MAX);
    Now { mono: Instant::from_millis(ms(started.elapsed())), wall: UnixMillis(ms(wall)) }
}

/// Gives each connection to this port a number and a thread.
fn listen(
    port: u16,
    events: &Sender<Event>,
    serve: fn(u64, TcpStream, &Sender<Event>),
) -> io::Result<()> {
    let (listener, events) = (TcpListener::bind((LOCALHOST, port))?, events.clone());
    thread::spawn(move || {
        for (n, stream) in (1..).zip(listener.incoming().flatten()) {
            let events = events.clone();
            thread::spawn(move || serve(n, stream, &events));
        }
    });
    Ok(())
}

/// Splits a bus link's input into frames, until the link closes.
fn read_frames(link: LinkId, stream: io::Result<TcpStream>, events: &Sender<Event>) {
    let frames = |mut stream: TcpStream| -> Option<()> {
        stream.set_write_timeout(Some(WRITE_TIMEOUT)).ok()?;
        events.send(Event::Linked(link, stream.try_clone().ok()?)).ok()?;
        let mut bytes = Vec::new();
        loop {
            match bus::cut(&bytes, FRAME_MAX).ok()? {
                Some(len) => events.send(Event::Frame(link, bytes.drain(..len).collect())).ok()?,
                None => read_more(&mut stream, &mut bytes)?,
            }
        }
    };
    stream.ok().and_then(frames);
    drop(events.send(Event::Down(link)));
}

/// Forwards a client's requests to the main loop, one at a time, until it disconnects.
fn serve_client(mut stream: TcpStream, events: &Sender<Event>) -> Option<()> {
    let (mut parser, mut bytes, mut is_asking) = (Parser::default(), Vec::new(), false);
    let (to, responses) = mpsc::channel();
    loop {
        let Some(request) = parser.next(&bytes).ok()? else {
            read_more(&mut stream, &mut bytes)?;
            continue;
        };
        let args: Vec<Vec<u8>> = request.args().iter().map(|arg| arg.to_vec()).collect();
        let consumed = request.consumed;
        bytes.drain(..consumed);
        if !args.is_empty() {
            events.send(Event::Request(args, is_asking, to.clone())).ok()?;
            let (reply, asks) = responses.recv().ok()?;
            is_asking = asks;
            stream.write_all(&reply).ok()?;
        }
    }
}

fn read_more(stream: &mut TcpStream, bytes: &mut Vec<u8>) -> Option<()> {
    let mut chunk = [0; 4096];
    let n = stream.read(&mut chunk).ok().filter(|n| *n > 0)?;
    bytes.extend_from_slice(&chunk[..n]);
    Some(())
}
