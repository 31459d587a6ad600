//! Each ask carries the worker's clock reading, and the grant brings it back.

use crate::kata::*;
use std::time::Duration;

const TERM: Duration = Duration::from_secs(1);

#[derive(Data)]
pub struct Ask {
    request: i64,
    asked_at: Duration,
}

#[derive(Data)]
pub enum Message {
    Ask(Ask),
    Grant { ask: Ask, token: i64 },
    Busy(Duration),
}

pub struct Node {
    env: Env,
    token: i64,
    free_at: Duration,
    waiting: Vec<i64>,
    timer: Option<Timer>,
}

impl Kata for Node {
    fn new(env: Env) -> Self {
        let token = env.load().unwrap_or(0);
        // A lease from before the crash may still be running.
        let free_at = if token > 0 { env.now() + TERM } else { Duration::ZERO };
        Node { env, token, free_at, waiting: Vec::new(), timer: None }
    }

    fn acquire(&mut self, request: i64) {
        self.waiting.push(request);
        if self.waiting.len() == 1 {
            self.ask();
        }
    }

    fn receive(&mut self, from: i64, message: Message) {
        match message {
            Message::Ask(ask) => self.lend(from, ask),
            Message::Grant { ask, token } => self.take(ask, token),
            Message::Busy(wait) => self.ask_in(wait),
        }
    }
}

impl Node {
    fn lend(&mut self, worker: i64, ask: Ask) {
        let now = self.env.now();
        if now < self.free_at {
            return self.env.send(worker, Message::Busy(self.free_at - now));
        }
        self.free_at = now + TERM;
        self.token += 1;
        self.env.save(&self.token);
        self.env.send(worker, Message::Grant { ask, token: self.token });
    }

    /// At worst, the server's clock is fast and this one is slow.
    fn take(&mut self, ask: Ask, token: i64) {
        if !self.waiting.contains(&ask.request) {
            return;
        }
        let elapsed = self.env.now() - ask.asked_at;
        let left_ms = TERM.div_f64(1.1).saturating_sub(elapsed.div_f64(0.9)).as_millis() as i64;
        if left_ms >= 100 {
            for request in self.waiting.drain(..) {
                self.env.reply(request, vec![token, left_ms]);
            }
        }
    }

    fn ask_in(&mut self, delay: Duration) {
        if let Some(timer) = self.timer {
            self.env.clear_timer(timer);
        }
        self.timer = Some(self.env.set_timer(delay, Node::ask));
    }

    fn ask(&mut self) {
        let Some(&request) = self.waiting.first() else { return };
        self.env.send(self.env.groups().server[0], Message::Ask(Ask { request, asked_at: self.env.now() }));
        self.ask_in(Duration::from_millis(250));
    }
}
