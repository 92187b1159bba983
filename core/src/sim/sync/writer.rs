//! An application that overwrites the keys of one slot at a fixed number of bytes per second.

use alloc::{collections::BTreeMap, format, vec::Vec};

use super::WriterOptions;
use crate::{
    client::encode_command,
    rng::Rng,
    sim::{
        apps::{AppId, AppKind, Application, Context, Input, Request, Target},
        world_state::{State, Turn},
    },
    slot::key_slot,
};

const TICKS_PER_SECOND: u32 = 10;

#[derive(Clone, Debug)]
struct Writer {
    options: WriterOptions,
    next_key: u32,
    /// The bytes by which its last write exceeded the share of that tick.
    ahead: u64,
}

/// The running writers.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Writers(BTreeMap<AppId, Writer>);

impl Writer {
    fn tick(&mut self, cx: &mut Context<'_, '_>) {
        let share = u64::from(self.options.rate / TICKS_PER_SECOND);
        while self.ahead < share {
            let key = format!("{{{}}}:{}", self.options.tag, self.next_key);
            let value = random_letters(cx.rng(), self.options.value_bytes);
            let args: [&[u8]; 3] = [b"SET", key.as_bytes(), &value];
            cx.send(0, Request::new(Target::Master(key_slot(key.as_bytes())), &args));
            self.ahead += encode_command(&args).len() as u64;
            self.next_key = (self.next_key + 1) % self.options.keys;
        }
        self.ahead -= share;
        cx.set_timer(0, (1000 / TICKS_PER_SECOND).into());
        cx.turn.sample_output_buffers();
    }
}

/// A value that a snapshot cannot compress.
fn random_letters(rng: &mut Rng, len: u32) -> Vec<u8> {
    let bytes = core::iter::repeat_with(|| rng.u64().to_le_bytes()).flatten();
    bytes.map(|byte| (b'A' + byte % 26) | (byte & 0x20)).take(len as usize).collect()
}

impl Application for Writers {
    fn of(state: &mut State) -> &mut Self {
        &mut state.sync.writers
    }

    fn handle(&mut self, cx: &mut Context<'_, '_>, input: Input) {
        if matches!(input, Input::Stopped) {
            self.0.remove(&cx.id());
        } else if let (Input::Timer(_), Some(writer)) = (input, self.0.get_mut(&cx.id())) {
            writer.tick(cx);
        }
    }
}

impl Turn<'_> {
    pub(super) fn start_writer(&mut self, name: &str, options: &WriterOptions) {
        let Some(id) = self.start_application(name, AppKind::Writer) else { return };
        self.with_application(id, |writers: &mut Writers, cx| {
            let mut writer = Writer { options: options.clone(), next_key: 0, ahead: 0 };
            writer.tick(cx);
            writers.0.insert(id, writer);
        });
    }
}
