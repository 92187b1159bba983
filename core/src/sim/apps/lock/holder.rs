//! One application that takes the lock.
//!
//! Each phase sends a command to every server, and ends when all have answered or failed. A plain
//! lock is the case of one server, so it shares this code with Redlock.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    Exchange, Fencing, LockEvent, LockFailure, LockOptions, Release,
    commands::{Change, Command, lock_slot, own_reply},
    resource::{Resource, report},
};
use crate::{
    client::Value,
    sim::apps::{Context, Input, Response, Target},
    time::Instant,
};

/// Three renewals in each lease leave time to repeat one that fails.
const RENEWALS_PER_LEASE: u32 = 3;

/// What a lock application believes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum HolderStatus {
    /// It has not finished an attempt yet.
    #[default]
    Idle,
    /// It holds the lock.
    Holding {
        /// Its fencing token.
        token: Option<u64>,
        /// How many servers granted the lock.
        servers: usize,
    },
    /// It has released the lock.
    Released,
    /// Its last attempt or renewal failed.
    Failed(LockFailure),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Timer {
    // Steps that an operation asks for.
    Acquire,
    Write,
    Release,
    // Steps that the application plans.
    Retry,
    Renew,
    FinishWork,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Phase {
    #[default]
    Idle,
    Locking,
    TakingToken,
    Confirming,
    Working,
    Renewing,
    Releasing,
}

/// The replies of the current phase.
#[derive(Clone, Copy, Debug, Default)]
struct Tally {
    agreed: usize,
    /// The servers that said no. An error or a missing reply counts for neither side.
    declined: usize,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Holder {
    pub options: LockOptions,
    pub status: HolderStatus,
    phase: Phase,
    /// It continues after a restart, so that no two attempts use the same value.
    attempts: u64,
    value: String,
    token: Option<u64>,
    /// When the lease that it last asked for ends.
    lease_until: Instant,
    /// Where the key may have its value.
    locked: Vec<Target>,
    tally: Tally,
    requests: BTreeMap<u64, (Command, Target)>,
    timers: BTreeMap<u64, Timer>,
    last_tag: u64,
}

impl Holder {
    pub fn start(&mut self, cx: &mut Context<'_, '_>, options: LockOptions) {
        *self = Self { options, attempts: self.attempts, ..Self::default() };
        if !self.options.is_manual {
            self.acquire(cx);
        }
    }

    pub fn set_timer(&mut self, cx: &mut Context<'_, '_>, timer: Timer, after_ms: u32) {
        self.last_tag += 1;
        self.timers.insert(self.last_tag, timer);
        cx.set_timer(self.last_tag, after_ms.into());
    }

    pub fn handle(&mut self, cx: &mut Context<'_, '_>, resource: &mut Resource, input: Input) {
        match input {
            Input::Response(response) => self.on_response(cx, resource, response),
            Input::Timer(tag) => self.on_timer(cx, resource, tag),
            Input::Stopped => {
                resource.checker.end(&cx.name(), cx.now());
                self.status = HolderStatus::Idle;
            }
            // A program cannot tell that it was paused, and this one has no subscriptions.
            Input::Paused | Input::Resumed | Input::Push { .. } | Input::Disconnected { .. } => {}
        }
    }

    fn on_timer(&mut self, cx: &mut Context<'_, '_>, resource: &mut Resource, tag: u64) {
        let Some(timer) = self.timers.remove(&tag) else { return };
        match timer {
            Timer::Acquire | Timer::Retry => self.acquire(cx),
            _ if !matches!(self.status, HolderStatus::Holding { .. }) => {}
            Timer::Write => resource.write(cx, self.token),
            Timer::Release => self.release(cx, resource),
            Timer::Renew => {
                self.lease_until = cx.now().plus_ms(self.options.lease_ms.into());
                let command = Command::if_equal(Change::Renew, cx.turn.config.like);
                self.begin(cx, Phase::Renewing, command, &self.locked.clone());
            }
            Timer::FinishWork => {
                resource.write(cx, self.token);
                self.release(cx, resource);
            }
        }
    }

    fn on_response(
        &mut self,
        cx: &mut Context<'_, '_>,
        resource: &mut Resource,
        response: Response,
    ) {
        let Some((command, target)) = self.requests.remove(&response.tag) else { return };
        let (connection, server) = (response.same_connection(), response.server);
        let result = response.result.map(own_reply);
        match (command, &result) {
            (Command::Lock, Ok(Value::Status(_))) => {
                self.tally.agreed += 1;
                self.locked.push(target);
                resource.note_grant(server);
            }
            (Command::Lock, Err(failure)) if failure.may_have_run() => self.locked.push(target),
            (_, Err(_) | Ok(Value::Error(_))) => {}
            (Command::Watch(change), Ok(reply)) if reply.as_str() == Some(&self.value) => {
                self.send(cx, Command::Exec(change), connection);
            }
            (Command::Wait, Ok(Value::Integer(replicas)))
                if *replicas < i64::from(self.options.wait) =>
            {
                self.tally.declined += 1;
            }
            (Command::Incr, Ok(Value::Integer(token @ 1..))) => {
                self.token = Some(token.unsigned_abs());
                self.tally.agreed += 1;
            }
            (_, Ok(Value::Status(_) | Value::Integer(1..))) => self.tally.agreed += 1,
            (_, Ok(_)) => self.tally.declined += 1,
        }
        let args = command.args(&self.value, &self.options);
        resource.note_exchange(cx, Exchange { app: cx.name(), server, args, result });
        if self.requests.is_empty() {
            self.end_phase(cx, resource, connection);
        }
    }

    /// Begins a phase. Replies to earlier phases are ignored from now on.
    fn begin(
        &mut self,
        cx: &mut Context<'_, '_>,
        phase: Phase,
        command: Command,
        targets: &[Target],
    ) {
        (self.phase, self.tally) = (phase, Tally::default());
        self.requests.clear();
        for target in targets {
            self.send(cx, command, *target);
        }
    }

    fn send(&mut self, cx: &mut Context<'_, '_>, command: Command, target: Target) {
        self.last_tag += 1;
        self.requests.insert(self.last_tag, (command, target));
        cx.send(self.last_tag, command.request(target, &self.value, &self.options));
    }

    fn end_phase(&mut self, cx: &mut Context<'_, '_>, resource: &mut Resource, connection: Target) {
        let has_majority = self.tally.agreed >= self.options.majority();
        match self.phase {
            Phase::Locking | Phase::TakingToken | Phase::Confirming if !has_majority => {
                self.give_up(cx, self.failure());
            }
            // The token comes before WAIT, which then covers both writes.
            Phase::Locking if self.options.fencing == Fencing::Incr => {
                self.begin(cx, Phase::TakingToken, Command::Incr, &[connection]);
            }
            Phase::Locking | Phase::TakingToken if self.options.wait > 0 => {
                self.begin(cx, Phase::Confirming, Command::Wait, &[connection]);
            }
            Phase::Locking | Phase::TakingToken | Phase::Confirming => {
                self.start_work(cx, resource);
            }
            Phase::Renewing
                if self.locked.len() - self.tally.declined < self.options.majority() =>
            {
                resource.checker.release(&cx.name(), cx.now());
                self.give_up(cx, LockFailure::Lost);
            }
            Phase::Renewing => {
                if has_majority {
                    resource.checker.renew(&cx.name(), self.lease_until);
                }
                self.keep_working(cx);
            }
            Phase::Releasing => self.become_idle(cx),
            Phase::Idle | Phase::Working => {}
        }
    }

    /// Why the current phase has no majority.
    fn failure(&self) -> LockFailure {
        if !self.options.redlock.is_empty() {
            LockFailure::NoMajority { granted: self.tally.agreed }
        } else if self.tally.declined == 0 || self.phase == Phase::TakingToken {
            LockFailure::Unavailable
        } else if self.phase == Phase::Confirming {
            LockFailure::Unconfirmed
        } else {
            LockFailure::Taken
        }
    }

    fn acquire(&mut self, cx: &mut Context<'_, '_>) {
        if self.phase != Phase::Idle {
            return;
        }
        self.cancel_planned_steps();
        self.attempts += 1;
        self.value = format!("{}:{}", cx.name(), self.attempts);
        self.lease_until = cx.now().plus_ms(self.options.lease_ms.into());
        let mut targets: Vec<_> =
            self.options.redlock.iter().copied().map(Target::Server).collect();
        if targets.is_empty() {
            targets.push(Target::Master(lock_slot()));
        }
        self.begin(cx, Phase::Locking, Command::Lock, &targets);
    }

    fn start_work(&mut self, cx: &mut Context<'_, '_>, resource: &mut Resource) {
        if cx.now() >= self.lease_until {
            return self.give_up(cx, LockFailure::TooSlow);
        }
        if self.options.fencing == Fencing::External {
            self.token = Some(resource.next_external_token());
        }
        let (token, servers) = (self.token, self.tally.agreed);
        self.status = HolderStatus::Holding { token, servers };
        report(cx, |app| LockEvent::Acquired { app, token, servers });
        resource.begin_hold(cx, self.lease_until);
        if !self.options.is_manual {
            resource.write(cx, token);
            self.set_timer(cx, Timer::FinishWork, self.options.work_ms);
        }
        self.keep_working(cx);
    }

    fn keep_working(&mut self, cx: &mut Context<'_, '_>) {
        self.phase = Phase::Working;
        if self.options.renews {
            self.set_timer(cx, Timer::Renew, self.options.lease_ms / RENEWALS_PER_LEASE);
        }
    }

    fn release(&mut self, cx: &mut Context<'_, '_>, resource: &mut Resource) {
        resource.checker.release(&cx.name(), cx.now());
        self.status = HolderStatus::Released;
        report(cx, |app| LockEvent::Released { app });
        self.unlock(cx, self.options.release);
    }

    fn give_up(&mut self, cx: &mut Context<'_, '_>, reason: LockFailure) {
        self.status = HolderStatus::Failed(reason);
        report(cx, |app| LockEvent::Failed { app, reason });
        self.unlock(cx, Release::Compare);
    }

    /// Tries once to delete the key. If that fails, the lease runs out.
    fn unlock(&mut self, cx: &mut Context<'_, '_>, release: Release) {
        self.cancel_planned_steps();
        let command = match release {
            Release::Compare => Command::if_equal(Change::Delete, cx.turn.config.like),
            Release::Del => Command::Del,
        };
        let targets = core::mem::take(&mut self.locked);
        self.begin(cx, Phase::Releasing, command, &targets);
        if targets.is_empty() {
            self.become_idle(cx);
        }
    }

    fn become_idle(&mut self, cx: &mut Context<'_, '_>) {
        self.phase = Phase::Idle;
        if self.options.is_manual {
            return;
        }
        // The last holder lets the others go first. The random part ends ties in Redlock.
        let retry_ms = self.options.retry_ms;
        let least_ms =
            if self.status == HolderStatus::Released { 2 * retry_ms } else { retry_ms / 2 };
        let delay_ms = least_ms + cx.rng().below(retry_ms);
        self.set_timer(cx, Timer::Retry, delay_ms);
    }

    fn cancel_planned_steps(&mut self) {
        self.timers
            .retain(|_, timer| matches!(timer, Timer::Acquire | Timer::Write | Timer::Release));
    }
}
