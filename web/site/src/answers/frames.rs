//! Draws each moment of a figure as one SVG: caption, servers, and the last command with its reply.
//!
//! The text is part of the SVG, so that a shared picture and a preview card have it too.

use slotscope_tutorial::{
    answer::{Entry, Frame, Label},
    snapshot::{Process, Server},
};
use slotscope_web::{
    i18n::Messages,
    t,
    view::diagram::{
        Layout, cluster_diagram, failure_flag, state_name,
        svg::{self, count, rect, text, translate},
    },
};
use yew::prelude::*;

use super::{seconds, transcript, wrap::Font};

/// The width of all frames together on a desktop.
const FIGURE_WIDTH: i32 = 752;
const GAP: i32 = 16;
const PADDING: i32 = 14;
const CAPTION_FONT: Font = Font::Sans(15);
const CAPTION_LINE: i32 = 19;
/// The space beside the caption that is kept for the time.
const TIME_WIDTH: i32 = 46;
const LABEL_LINE: i32 = 15;
const FOOTER_FONT: Font = Font::Mono(12);
const FOOTER_LINE: i32 = 17;

/// A text and its CSS class.
type Line = (&'static str, String);

/// The frames of one figure, laid out alike.
pub(super) struct Frames<'a> {
    frames: &'a [Frame],
    messages: &'a Messages,
    width: i32,
}

impl<'a> Frames<'a> {
    pub fn new(frames: &'a [Frame], messages: &'a Messages) -> Self {
        let width = (FIGURE_WIDTH + GAP) / count(frames.len()).max(2) - GAP;
        Self { frames, messages, width }
    }

    /// One SVG for each frame, so that a phone can stack them.
    pub fn separate(&self) -> impl Iterator<Item = Html> {
        self.frames.iter().map(|frame| {
            let footer = self.footer_lines(frame);
            let footer_height =
                if footer.is_empty() { 0 } else { count(footer.len()) * FOOTER_LINE + 20 };
            let content = html! { <>{ self.cluster(frame) }{ self.footer(footer) }</> };
            svg::image(
                (self.width, self.footer_top() + footer_height),
                Some(self.describe(frame)),
                content,
            )
        })
    }

    /// All frames in one SVG, without the commands, which would be too small on a preview card.
    pub fn combined(&self) -> Html {
        let (step, height) = (self.width + GAP, self.footer_top());
        let frames = (0..).zip(self.frames).map(|(n, frame)| {
            let border = rect("diagram-rule", (1, 1), (self.width - 2, height - 2), 12);
            translate((n * step, 0), html! { <>{ border }{ self.cluster(frame) }</> })
        });
        svg::image((count(self.frames.len()) * step - GAP, height), None, frames.collect())
    }

    /// The layout that `frame` shares with the largest frame that has all of its servers. Frames
    /// about different servers would be half empty in a common layout.
    fn layout(&self, frame: &Frame) -> Layout {
        let covers = |a: &Frame, b: &Frame| {
            b.cluster.servers.iter().all(|it| a.cluster.server(it.port).is_some())
        };
        let covering = self.frames.iter().filter(|other| covers(other, frame));
        let largest = covering.max_by_key(|other| other.cluster.servers.len()).unwrap_or(frame);
        let sharing = self.frames.iter().filter(|other| covers(largest, other));
        let clusters: Vec<_> = sharing.clone().map(|frame| &frame.cluster).collect();
        let mut layout = Layout::new(&clusters, self.width);
        for frame in sharing {
            for server in &frame.cluster.servers {
                let height = count(self.label_lines(frame, server, &layout).len()) * LABEL_LINE;
                layout.label_height = layout.label_height.max(height);
            }
        }
        layout
    }

    fn caption_lines(&self, frame: &Frame) -> Vec<String> {
        let width = self.width - 2 * PADDING - if self.shows_times() { TIME_WIDTH } else { 0 };
        CAPTION_FONT.balance(&frame.caption, width, 4)
    }

    /// Times say nothing about commands that follow each other immediately.
    fn shows_times(&self) -> bool {
        self.frames.windows(2).any(|pair| pair[1].at.ms_since(pair[0].at) >= 500)
    }

    fn cluster_top(&self) -> i32 {
        let lines = self.frames.iter().map(|frame| self.caption_lines(frame).len()).max();
        count(lines.unwrap_or(0)) * CAPTION_LINE + 24
    }

    fn footer_top(&self) -> i32 {
        let height = self.frames.iter().map(|frame| self.layout(frame).height()).max();
        self.cluster_top() + height.unwrap_or(0) + 6
    }

    fn cluster(&self, frame: &Frame) -> Html {
        let caption = (0..)
            .zip(self.caption_lines(frame))
            .map(|(n, line)| text("diagram-caption", (PADDING, 27 + n * CAPTION_LINE), line));
        let layout = self.layout(frame);
        let label = |server: &Server| {
            let lines = self.label_lines(frame, server, &layout);
            let Some(width) =
                lines.iter().map(|(_, line)| Font::Sans(label_size(&layout)).width(line)).max()
            else {
                return Html::default();
            };
            html! {
                <g class="diagram-centred" font-size={label_size(&layout).to_string()}>
                    { rect("diagram-backdrop", (-width / 2 - 3, 2), (width + 6, count(lines.len()) * LABEL_LINE + 3), 0) }
                    { for (1..).zip(lines).map(|(n, (class, line))| text(class, (0, n * LABEL_LINE + 1), line)) }
                </g>
            }
        };
        html! {
            <>
                { for caption }
                if self.shows_times() {
                    { text("diagram-muted diagram-end", (self.width - PADDING, 27), seconds(self.messages, frame.at.as_millis())) }
                }
                { translate((0, self.cluster_top()), cluster_diagram(&frame.cluster, &layout, self.messages, label)) }
            </>
        }
    }

    fn footer(&self, lines: Vec<Line>) -> Html {
        let top = self.footer_top();
        html! {
            if !lines.is_empty() {
                { svg::polyline("diagram-rule", &[(PADDING, top), (self.width - PADDING, top)]) }
                <g class="diagram-mono">
                    { for (1..).zip(lines).map(|(n, (class, line))| text(class, (PADDING, top + 5 + n * FOOTER_LINE), line)) }
                </g>
            }
        }
    }

    fn label_lines(&self, frame: &Frame, server: &Server, layout: &Layout) -> Vec<Line> {
        wrap_each(
            labels(frame, server, self.messages),
            Font::Sans(label_size(layout)),
            layout.column_width - 4,
        )
    }

    fn footer_lines(&self, frame: &Frame) -> Vec<Line> {
        wrap_each(footer_texts(frame, self.messages), FOOTER_FONT, self.width - 2 * PADDING)
    }

    /// The text alternative.
    fn describe(&self, frame: &Frame) -> String {
        let (messages, cluster) = (self.messages, &frame.cluster);
        let mut parts =
            vec![format!("{} ({})", frame.caption, seconds(messages, frame.at.as_millis()))];
        for server in &cluster.servers {
            let mut facts = vec![state_name(server, messages)];
            facts.extend(failure_flag(server).map(String::from));
            facts.extend(labels(frame, server, messages).into_iter().map(|(_, label)| label));
            let others = cluster.servers.iter().map(|other| other.port);
            let unreachable =
                join_ports(others.filter(|other| cluster.is_cut(server.port, *other)));
            if !unreachable.is_empty() {
                facts.push(t!(messages, "figure-cut-from", ports = unreachable));
            }
            parts.push(format!("{}: {}", server.port, facts.join(", ")));
        }
        parts.extend(footer_texts(frame, messages).into_iter().map(|(_, line)| line));
        parts.join(". ")
    }
}

/// The smaller size keeps a range of slots on one line below each of three servers.
fn label_size(layout: &Layout) -> i32 {
    if layout.column_width < 90 { 11 } else { 12 }
}

fn wrap_each(texts: Vec<Line>, font: Font, width: i32) -> Vec<Line> {
    let wrap =
        |(class, text): Line| font.wrap(&text, width, 5).into_iter().map(move |line| (class, line));
    texts.into_iter().flat_map(wrap).collect()
}

fn join_ports(ports: impl Iterator<Item = u16>) -> String {
    ports.map(|port| port.to_string()).collect::<Vec<_>>().join(" ")
}

/// The values that the author asked for, and states that the server's shape does not show.
fn labels(frame: &Frame, server: &Server, messages: &Messages) -> Vec<Line> {
    let chosen = frame.labels.iter().filter(|(port, _)| *port == server.port);
    let mut labels: Vec<_> = chosen.map(|(_, value)| label(value, messages)).collect();
    if let Some((slot, _)) = server.migrating.first() {
        labels.push(("diagram-muted", t!(messages, "figure-migrating", slot = slot.to_string())));
    }
    if server.is_disk_full {
        labels.push(("diagram-error", t!(messages, "figure-disk-full")));
    }
    if server.is_cluster_down && server.process == Process::Running && !server.slots.is_empty() {
        labels.push(("diagram-error", t!(messages, "figure-cluster-down")));
    }
    labels
}

fn label(label: &Label, messages: &Messages) -> Line {
    let (present, absent) = ("diagram-value", "diagram-muted");
    match label {
        Label::Key { name, value: Some(value) } => (present, format!("{name} =\u{A0}{value}")),
        Label::Key { name, value: None } => {
            (absent, t!(messages, "figure-no-key", name = name.as_str()))
        }
        Label::Slots(ranges) => match ranges[..] {
            [] => (absent, t!(messages, "figure-no-slots")),
            [(first, last)] if first < last => (present, format!("{first}–{last}")),
            _ => {
                let n: u16 = ranges.iter().map(|(first, last)| last - first + 1).sum();
                (present, t!(messages, "figure-slots", n = n))
            }
        },
        Label::Keys(n) => {
            (if *n == 0 { absent } else { present }, t!(messages, "figure-keys", n = *n))
        }
        Label::Epoch(n) => (present, t!(messages, "figure-epoch", n = *n)),
        Label::Offset(n) => (present, t!(messages, "figure-offset", n = *n)),
        Label::Known(ports) => match ports.len() {
            0 => (absent, t!(messages, "figure-knows-none")),
            1..=3 => {
                (present, t!(messages, "figure-knows", ports = join_ports(ports.iter().copied())))
            }
            n => (present, t!(messages, "figure-knows-many", n = n)),
        },
    }
}

fn footer_texts(frame: &Frame, messages: &Messages) -> Vec<Line> {
    let mut texts = Vec::new();
    for (n, app) in (1_u32..).zip(&frame.apps) {
        let name = if frame.apps.len() == 1 {
            t!(messages, "figure-app")
        } else {
            t!(messages, "figure-app-number", n = n)
        };
        texts.push((
            "diagram-value",
            t!(messages, "figure-app-counts", name = name, acked = app.acked, errors = app.errors),
        ));
        if app.lost > 0 {
            texts.push((
                "diagram-error diagram-bold",
                t!(messages, "figure-app-lost", n = app.lost),
            ));
        }
    }
    match &frame.last {
        Some(Entry::Exchange(exchange)) => {
            let class = if transcript::is_failure(&exchange.reply) {
                "diagram-error diagram-bold"
            } else {
                "diagram-bold"
            };
            texts.push(("diagram-muted", format!("{}> {}", exchange.port, exchange.command)));
            texts.push((class, exchange.reply.trim_start_matches("(error) ").into()));
        }
        Some(Entry::Log { port, line, .. }) => {
            texts.push(("diagram-muted", t!(messages, "figure-log", port = port.to_string())));
            texts.push(("diagram-value", line.clone()));
        }
        Some(Entry::Action { text, .. }) => texts.push(("diagram-muted", text.clone())),
        None => {}
    }
    texts
}
