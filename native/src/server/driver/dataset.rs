//! What does the driver do for the dataset on disk, and for those who wait for it?
//!
//! Appends, snapshots and rewrites are ordered at once and keep an order of their own; the queue is told
//! which appends are durable.

use std::rc::Rc;

use slotscope_core::{
    id::ClientId,
    io::{DiskOrder, DiskReport, Effect, Exit, Input, Level, ReloadFrom},
};

use super::{
    super::persist::{self, Files, Report},
    Driver,
};

impl Driver {
    /// Orders something for the dataset on disk.
    pub(super) fn order(self: &Rc<Self>, order: DiskOrder) {
        match order {
            DiskOrder::Append { bytes } => self.files.append(self.queue.borrow().appended(), bytes),
            DiskOrder::SaveRdb { job, dataset, background } => {
                let name = self.config(|config| config.dbfilename.clone());
                if let Some(line) = self.files.save(job, dataset, background, &name) {
                    self.queue.borrow_mut().push(Effect::Log { level: Level::Notice, line });
                }
            }
            DiskOrder::RewriteAof { job, dataset, appends } => {
                self.files.rewrite(job, dataset, appends);
            }
            DiskOrder::CancelJob { job } => self.files.cancel(job),
            DiskOrder::CloseAof => self.files.close(),
            DiskOrder::RewriteConfig { client } => {
                self.config(|config| self.files.rewrite_config(client, config));
            }
            DiskOrder::Reload { client, from } => self.reload(client, &from),
        }
    }

    /// Loads everything again and blocks all else: that is what `DEBUG` asks for.
    fn reload(self: &Rc<Self>, client: ClientId, from: &ReloadFrom) {
        self.files.flush_now();
        if let ReloadFrom::Rdb(Some(dataset)) = from {
            let name = self.config(|config| config.dbfilename.clone());
            match Files::save_now(dataset, &name) {
                Ok(()) => self.log.notice("DB saved on disk"),
                Err(error) => {
                    self.log.warning(&error.to_string());
                    self.queue_reply(client, b"-ERR\r\n");
                    return;
                }
            }
        }
        let from_log = persist::reloads_log(from);
        match persist::reload(self, from_log) {
            Ok(()) => {
                self.log.warning(if from_log {
                    "Append Only File loaded by DEBUG LOADAOF"
                } else {
                    "DB reloaded by DEBUG RELOAD"
                });
                self.queue_reply(client, b"+OK\r\n");
            }
            Err(error) => {
                for line in error.0 {
                    self.log.warning(&line);
                }
                *self.exit.borrow_mut() = Some(Exit::Fatal);
                self.exiting.notify_one();
            }
        }
    }

    fn queue_reply(&self, client: ClientId, bytes: &[u8]) {
        let effect = Effect::Reply { client, bytes: bytes.to_vec() };
        self.queue.borrow_mut().push(effect);
    }

    /// Handles reports of helper threads, and hands over what clients wrote, forever.
    pub(in super::super) async fn hear_files(self: Rc<Self>) {
        let Some(mut reports) = self.files.listen() else { return };
        loop {
            tokio::select! {
                biased;
                // It runs after the clients that are ready now: their writes go together.
                () = self.files.gathers() => self.files.hand_over(),
                report = reports.recv() => match report {
                    Some(report) => self.heard(report),
                    None => return,
                },
            }
        }
    }

    fn heard(self: &Rc<Self>, report: Report) {
        let disk = |report| self.handle(Input::Disk(report));
        match report {
            Report::Synced(ticket) => {
                // What had to wait for the sync.
                self.files.write_through();
                self.queue.borrow_mut().synced(ticket);
                self.run_queue();
            }
            Report::Offer(direct, seen) => self.files.offered(direct, seen),
            Report::Failed(error) => {
                self.files.write_through();
                self.queue.borrow_mut().set_failing(true);
                disk(DiskReport::Appending(Err(&error)));
            }
            Report::Works => {
                self.queue.borrow_mut().set_failing(false);
                disk(DiskReport::Appending(Ok(())));
            }
            Report::Saved(job, result) => {
                self.files.ended(job);
                let result = result.map_err(|error| error.to_string());
                match &result {
                    Ok(()) => self.log.notice("DB saved on disk"),
                    Err(line) => self.log.warning(line),
                }
                disk(DiskReport::Saved {
                    job,
                    result: result.as_ref().copied().map_err(String::as_str),
                });
            }
            Report::Rewritten(job, result) => {
                self.files.ended(job);
                let result = result.map_err(|error| error.to_string());
                let result = result.as_ref().map(|bytes| *bytes).map_err(String::as_str);
                disk(DiskReport::Rewritten { job, result });
            }
            Report::Configured(client, result) => {
                let reply = match result {
                    Ok(()) => {
                        self.log.warning("CONFIG REWRITE executed with success.");
                        "+OK\r\n".to_owned()
                    }
                    Err(error) => {
                        if self.files.has_config_file() {
                            self.log.warning(&format!("CONFIG REWRITE failed: {error}"));
                        }
                        format!("-ERR {error}\r\n")
                    }
                };
                self.queue_reply(client, reply.as_bytes());
                self.run_queue();
            }
            Report::Line(level, line) => self.log.line(level, &line),
        }
    }
}
