//! Labels whose size is known before they are drawn, so that they can be placed in free space.

use yew::prelude::*;

use crate::scene::{Frame, Rect};

/// The height of a line, relative to its font size.
const LINE_HEIGHT: f64 = 1.25;

/// The space left and right of the text in a chip.
const CHIP_PADDING: f64 = 7.0;

/// How a part of a label looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Style {
    Plain,
    Strong,
    Alarm,
    Number,
    Command,
    Reply,
    /// A reply on a dark background. It fills its line.
    Chip,
}

impl Style {
    const fn class(self) -> &'static str {
        match self {
            Self::Plain => "unit",
            Self::Strong => "stage-strong",
            Self::Alarm => "stage-strong trouble",
            Self::Number => "number",
            Self::Command => "code",
            Self::Reply => "code reply-text",
            Self::Chip => "code stage-chip-text",
        }
    }

    fn font_size(self, frame: &Frame) -> f64 {
        match self {
            Self::Plain | Self::Strong | Self::Alarm => frame.label_size(),
            Self::Number => frame.font_size,
            Self::Command | Self::Reply | Self::Chip => frame.code_size(),
        }
    }

    /// Estimates the width of a text.
    pub fn width(self, frame: &Frame, text: &str) -> f64 {
        let em = |c: char| match c {
            '\u{2E80}'.. => 1.0,
            _ if matches!(self, Self::Command | Self::Reply | Self::Chip) => 0.63,
            ' ' | 'i' | 'j' | 'l' | '.' | ',' | ':' => 0.29,
            'f' | 'r' | 't' => 0.4,
            'm' | 'w' | 'M' | 'W' | '…' => 0.92,
            'A'..='Z' | '0'..='9' => 0.66,
            _ => 0.6,
        };
        text.chars().map(em).sum::<f64>() * self.font_size(frame)
    }
}

/// One line of a label.
#[derive(Clone, Debug)]
pub(super) struct Line {
    parts: Vec<(Style, String)>,
    test_id: Option<&'static str>,
}

impl Line {
    pub fn new(style: Style, text: impl Into<String>) -> Self {
        Self { parts: vec![(style, text.into())], test_id: None }
    }

    pub fn plain(text: String) -> Self {
        Self::new(Style::Plain, text)
    }

    /// Appends a space and `text`.
    pub fn then(mut self, style: Style, text: impl std::fmt::Display) -> Self {
        self.parts.push((style, format!(" {text}")));
        self
    }

    pub fn with_test_id(self, id: &'static str) -> Self {
        Self { test_id: Some(id), ..self }
    }

    pub fn width(&self, frame: &Frame) -> f64 {
        self.parts.iter().map(|(style, text)| style.width(frame, text)).sum::<f64>()
            + 2.0 * self.padding()
    }

    fn padding(&self) -> f64 {
        if matches!(self.parts.first(), Some((Style::Chip, _))) { CHIP_PADDING } else { 0.0 }
    }

    fn height(&self, frame: &Frame) -> f64 {
        self.parts.iter().map(|(style, _)| style.font_size(frame)).fold(0.0, f64::max) * LINE_HEIGHT
            + self.padding()
    }

    /// Breaks the line at spaces into lines of at most `width`.
    pub fn wrap(&self, frame: &Frame, width: f64) -> Vec<Self> {
        let mut lines: Vec<Self> = Vec::new();
        for (style, text) in &self.parts {
            for word in text.split_whitespace() {
                let spaced = format!(" {word}");
                match lines.last_mut() {
                    Some(line) if line.width(frame) + style.width(frame, &spaced) < width => {
                        line.parts.push((*style, spaced));
                    }
                    _ => lines.push(Self { test_id: self.test_id, ..Self::new(*style, word) }),
                }
            }
        }
        lines
    }
}

/// The width and height of a label.
pub(super) fn size(frame: &Frame, lines: &[Line]) -> (f64, f64) {
    let width = lines.iter().map(|line| line.width(frame)).fold(0.0, f64::max);
    (width, lines.iter().map(|line| line.height(frame)).sum())
}

/// Draws a label in `place`, aligned towards the x coordinate of what it describes.
pub(super) fn draw(frame: &Frame, lines: &[Line], place: Rect, subject_x: f64) -> Html {
    let (alignment, anchor) = if subject_x <= place.x {
        (0.0, "start")
    } else if subject_x >= place.right() {
        (1.0, "end")
    } else {
        (0.5, "middle")
    };
    let mut top = place.y;
    // The lines of a wrapped reply share one chip, which is drawn with the first of them.
    let groups = lines.chunk_by(|one, next| one.padding() > 0.0 && next.padding() > 0.0);
    let rows = groups.flat_map(|group| {
        group.iter().enumerate().map(move |(n, line)| (line, (n == 0).then_some(group)))
    });
    let draw_line = |(line, group): (&Line, Option<&[Line]>)| {
        let (height, padding) = (line.height(frame), line.padding());
        let text_x = place.x + padding + (place.width - 2.0 * padding) * alignment;
        let baseline = top + padding / 2.0 + (height - padding) * 0.78;
        let chip = group.filter(|_| padding > 0.0).map(|group| {
            let (width, height) = size(frame, group);
            let left = place.x + (place.width - width) * alignment;
            let [x, y, width, height] =
                [left, top + 1.0, width, height - 2.0].map(|n| format!("{n:.1}"));
            html! { <rect class="stage-chip" {x} {y} {width} {height} rx="6" /> }
        });
        top += height;
        html! {
            <>
                { for chip }
                <text class={classes!("stage-label", (padding > 0.0).then_some("stage-on-chip"))} x={format!("{text_x:.1}")} y={format!("{baseline:.1}")} text-anchor={anchor} data-testid={line.test_id}>
                    { for line.parts.iter().map(|(style, text)| html! { <tspan class={style.class()}>{ text }</tspan> }) }
                </text>
            </>
        }
    };
    rows.map(draw_line).collect()
}
