//! The driver's handling of persistence: disk requests from the node, and reports from the helper
//! threads.
//!
//! Appends, snapshots and rewrites start immediately, and are ordered among themselves. The queue
//! is notified when appends are durable.

use std::rc::Rc;

use slotscope_core::{
    id::ClientId,
    io::{DiskOrder, DiskReport, Effect, Exit, Input, Level, ReloadFrom},
};

use super::{
    super::persist::{self, Persistence, Report},
    Driver,
};

impl Driver {
    /// Starts a disk operation.
    pub(super) fn start_disk_operation(self: &Rc<Self>, order: DiskOrder) {
        match order {
            DiskOrder::Append { bytes } => {
                self.persistence.append(self.queue.borrow().appended(), bytes);
            }
            DiskOrder::SaveRdb { job, dataset, background } => {
                let name = self.config(|config| config.dbfilename.clone());
                if let Some(line) = self.persistence.save(job, dataset, background, &name) {
                    self.queue.borrow_mut().push(Effect::Log { level: Level::Notice, line });
                }
            }
            DiskOrder::RewriteAof { job, dataset, appends } => {
                self.persistence.rewrite(job, dataset, appends);
            }
            DiskOrder::CancelJob { job } => self.persistence.cancel(job),
            DiskOrder::CloseAof => self.persistence.close(),
            DiskOrder::RewriteConfig { client } => {
                self.config(|config| self.persistence.rewrite_config(client, config));
            }
            DiskOrder::Reload { client, from } => self.reload(client, &from),
        }
    }

    /// Reloads the dataset synchronously, for `DEBUG RELOAD` and `DEBUG LOADAOF`.
    fn reload(self: &Rc<Self>, client: ClientId, from: &ReloadFrom) {
        self.persistence.flush_now();
        if let ReloadFrom::Rdb(Some(dataset)) = from {
            let name = self.config(|config| config.dbfilename.clone());
            match Persistence::save_now(dataset, &name) {
                Ok(()) => self.log.notice("DB saved on disk"),
                Err(error) => {
                    self.log.warning(&error.to_string());
                    self.queue_reply(client, b"-ERR\r\n");
                    return;
                }
            }
        }
        let from_aof = persist::reloads_aof(from);
        match persist::reload(self, from_aof) {
            Ok(()) => {
                self.log.warning(if from_aof {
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

    /// Handles reports from the helper threads, and submits buffered AOF writes, forever.
    pub(in super::super) async fn run_persistence(self: Rc<Self>) {
        let Some(mut reports) = self.persistence.take_reports() else { return };
        loop {
            tokio::select! {
                biased;
                // This runs after all ready clients, so their writes form one batch.
                () = self.persistence.has_buffered() => self.persistence.submit_buffered(),
                report = reports.recv() => match report {
                    Some(report) => self.handle_report(report),
                    None => return,
                },
            }
        }
    }

    fn handle_report(self: &Rc<Self>, report: Report) {
        let disk = |report| self.handle(Input::Disk(report));
        match report {
            Report::Synced(ticket) => {
                // Write the appends that were held back during the sync.
                self.persistence.write_through();
                self.queue.borrow_mut().synced(ticket);
                self.run_queue();
            }
            Report::Offer(direct, requests_seen) => {
                self.persistence.accept_offer(direct, requests_seen);
            }
            Report::Failed(error) => {
                self.persistence.write_through();
                self.queue.borrow_mut().set_failing(true);
                disk(DiskReport::Appending(Err(&error)));
            }
            Report::Recovered => {
                self.queue.borrow_mut().set_failing(false);
                disk(DiskReport::Appending(Ok(())));
            }
            Report::Saved(job, result) => {
                self.persistence.finish_job(job);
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
                self.persistence.finish_job(job);
                let result = result.map_err(|error| error.to_string());
                let result = result.as_ref().map(|bytes| *bytes).map_err(String::as_str);
                disk(DiskReport::Rewritten { job, result });
            }
            Report::ConfigRewritten(client, result) => {
                let reply = match result {
                    Ok(()) => {
                        self.log.warning("CONFIG REWRITE executed with success.");
                        "+OK\r\n".to_owned()
                    }
                    Err(error) => {
                        if self.persistence.has_config_file() {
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
