//! Divides the box that the page gives to the stage: slots at the top, servers in the middle,
//! applications at the bottom.
//!
//! One unit is one CSS pixel, unless the box is very small or very large.

use slotscope_tutorial::Layer;

use super::{Rect, Staging, geometry::as_f64, reader_client};

/// Half the height of an application's box.
pub const APP_HALF_HEIGHT: f64 = 24.0;
/// The smallest font size on the stage.
pub const FONT_SIZE_MIN: f64 = 12.0;
/// A lower stage gets smaller servers and a smaller client.
const TALL_FROM: f64 = 600.0;
/// A narrower stage gets the font sizes of a phone.
const WIDE_FROM: f64 = 560.0;

/// What the stage is shown on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Device {
    /// A desktop window.
    Desk,
    /// A phone or a small tablet.
    Phone,
    /// A classroom projector, legible from the last row.
    Projector,
}

impl Device {
    /// The size of a stage that has not been measured.
    const fn default_size(self) -> (f64, f64) {
        match self {
            Self::Desk => (800.0, 670.0),
            Self::Phone => (390.0, 390.0),
            Self::Projector => (780.0, 720.0),
        }
    }

    /// CSS pixels per unit in a box of this size.
    fn scale(self, (width, height): (f64, f64)) -> f64 {
        let to_fit = |w: f64, h: f64| (width / w).min(height / h);
        match self {
            Self::Desk => to_fit(390.0, 300.0).min(1.0).max(to_fit(880.0, 700.0)),
            Self::Phone => to_fit(390.0, 170.0).min(1.0).max(to_fit(390.0, 420.0)),
            Self::Projector => to_fit(780.0, 560.0),
        }
    }
}

/// The dimensions of a stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// What it is shown on.
    pub device: Device,
    /// The width and height of the drawing.
    pub size: (f64, f64),
    /// The slot bar: left, top, width, height.
    pub ruler: (f64, f64, f64, f64),
    /// The lower edge of the slot bar and of everything that belongs to it.
    pub ceiling: f64,
    /// The room for the servers.
    pub servers: Rect,
    /// The room for a lesson's figure, such as the enlarged slot.
    pub figure: Option<Rect>,
    /// The lower limit for servers and figures.
    pub floor: f64,
    /// The x coordinate on which the applications are centred, and the y coordinate on which the
    /// servers are centred if there is room.
    pub centre: (f64, f64),
    /// The largest radius of a master.
    pub master: f64,
    /// The y coordinate of the applications' centres, and their maximum width.
    pub app_row: (f64, f64),
    /// The font size of ports and numbers.
    pub font_size: f64,
}

impl Default for Frame {
    fn default() -> Self {
        Self::new(Device::Desk, None, &Staging::default())
    }
}

impl Frame {
    /// Divides a box of `measured` CSS pixels among the layers of `staging`.
    #[must_use]
    pub fn new(device: Device, measured: Option<(u16, u16)>, staging: &Staging) -> Self {
        let pixels = measured
            .map_or(device.default_size(), |(w, h)| (f64::from(w.max(1)), f64::from(h.max(1))));
        let mut scale = device.scale(pixels);
        if staging.shows(&Layer::Nodes) {
            scale = scale.min(pixels.1 / 300.0);
        }
        let (width, height) = ((pixels.0 / scale).round(), (pixels.1 / scale).round());
        let (font_size, master, margin, bar, app_width) = match device {
            Device::Projector => (30.0, 60.0, 0.0, 34.0, 560.0),
            Device::Phone => (16.0, 30.0, 16.0, 20.0, 340.0),
            Device::Desk if width < WIDE_FROM => (16.0, 38.0, 0.0, 22.0, 340.0),
            Device::Desk if height < TALL_FROM => (18.0, 46.0, 0.0, 26.0, 420.0),
            Device::Desk => (20.0, 50.0, 0.0, 26.0, 440.0),
        };
        let floor = height - 2.0 * APP_HALF_HEIGHT - 12.0;
        let mut frame = Self {
            device,
            size: (width, height),
            ruler: (margin, 9.0, width - 2.0 * margin, bar),
            ceiling: 0.0,
            servers: Rect::new((0.0, 0.0), (width, floor)),
            figure: None,
            floor,
            centre: (width / 2.0, height / 2.0),
            master,
            app_row: (height - APP_HALF_HEIGHT - 4.0, app_width),
            font_size,
        };
        frame.make_room_for(staging);
        frame
    }

    fn make_room_for(&mut self, staging: &Staging) {
        let (left, top, width, bar) = self.ruler;
        let (font, is_phone) = (self.font_size, self.device == Device::Phone);
        let slot_maps = as_f64(staging.slot_map_ports().count());
        if staging.shows(&Layer::Ruler) {
            self.ceiling = (top + bar).max(slot_maps * (bar * 0.72 + 2.0));
        }
        // One line stays free for the label of a partition, so that no server moves for it.
        let mut servers_top = self.ceiling + self.label_size() * 1.3 + 8.0;
        if staging.shows(&Layer::Needle) {
            self.ceiling += font * 3.4;
            servers_top = self.ceiling;
        }
        let mut servers_bottom = self.floor;
        if staging.shows(&Layer::You) {
            self.floor = reader_client::client_box(self).y - 8.0;
            // The rest is for the arrows of the client's requests.
            servers_bottom = self.floor - self.size.1 * 0.06;
        }
        let corner = (left, top + bar);
        let mut servers_left = 0.0;
        if staging.slot().is_some() {
            let (x, width) = match self.device {
                Device::Phone => (8.0, 148.0),
                Device::Projector => (left, 200.0),
                Device::Desk => (left, 240.0),
            };
            servers_left = x + width;
            self.figure = Some(Rect::between((x, corner.1), (servers_left, self.floor)));
            let limit = left + self.ruler.2 - self.app_row.1 / 2.0 - 2.0;
            self.centre.0 = f64::midpoint(servers_left, self.size.0).min(limit);
        } else if staging.shows(&Layer::Formula) {
            self.figure = Some(Rect::between(corner, (left + width, self.floor)));
        } else if staging.layers.iter().flatten().any(|layer| matches!(layer, Layer::Countdown(_)))
        {
            let size = if is_phone { (140.0, 84.0) } else { (font * 11.0, font * 6.6) };
            self.figure = Some(Rect::new((left, corner.1 + 12.0), size));
        }
        self.servers = Rect::between((servers_left, servers_top), (self.size.0, servers_bottom));
    }

    /// Narrows the application if the label of its side of a partition has no room left of it.
    #[must_use]
    pub fn with_partition_label(mut self) -> Self {
        let left = self.centre.0 - self.app_row.1 / 2.0;
        let missing = (self.ruler.0 + self.label_size() * 5.0 - left).max(0.0);
        self.centre.0 += missing / 2.0;
        self.app_row.1 -= missing;
        self
    }

    /// The whole drawing.
    #[must_use]
    pub const fn bounds(&self) -> Rect {
        Rect::new((0.0, 0.0), self.size)
    }

    /// Whether the stage has about the height of a window.
    #[must_use]
    pub fn is_tall(&self) -> bool {
        self.size.1 >= TALL_FROM
    }

    /// The font size of labels.
    #[must_use]
    pub fn label_size(&self) -> f64 {
        (self.font_size * 0.7).round().max(FONT_SIZE_MIN)
    }

    /// The font size of commands and replies.
    #[must_use]
    pub fn code_size(&self) -> f64 {
        (self.font_size - 4.0).min(21.0)
    }
}
