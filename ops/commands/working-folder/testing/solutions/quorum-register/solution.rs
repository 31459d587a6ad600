//! Two phases per request: it asks a majority for the newest copy, and stores one on a majority.

use crate::kata::*;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// Copies are ordered by their counters, and then their tie-breaks.
#[derive(Clone, Default, PartialEq, PartialOrd, Data)]
pub struct Copy {
    counter: u64,
    tie_break: i64,
    value: Option<String>,
}

#[derive(Data)]
pub enum Message {
    Query { request: i64 },
    Found { request: i64, copy: Copy },
    Store { request: i64, copy: Copy },
    Stored { request: i64 },
}

#[derive(Default)]
struct Operation {
    written: Option<String>,
    is_storing: bool,
    copy: Copy,
    heard: BTreeSet<i64>,
    timer: Option<Timer>,
}

pub struct Node {
    env: Env,
    open: BTreeMap<i64, Operation>,
    copy: Copy,
}

impl Kata for Node {
    fn new(env: Env) -> Self {
        Node { copy: env.load().unwrap_or_default(), open: BTreeMap::new(), env }
    }

    fn read(&mut self, request: i64) {
        self.begin(request, None);
    }

    fn write(&mut self, request: i64, value: String) {
        self.begin(request, Some(value));
    }

    fn receive(&mut self, from: i64, message: Message) {
        match message {
            Message::Query { request } => self.env.send(from, Message::Found { request, copy: self.copy.clone() }),
            Message::Store { request, copy } => {
                self.keep(copy);
                self.env.send(from, Message::Stored { request });
            }
            Message::Found { request, copy } => {
                let Some(operation) = self.open.get_mut(&request).filter(|one| !one.is_storing) else { return };
                if copy > operation.copy {
                    operation.copy = copy;
                }
                self.hear(from, request);
            }
            Message::Stored { request } => self.hear(from, request),
        }
    }
}

impl Node {
    fn begin(&mut self, request: i64, written: Option<String>) {
        self.open.insert(request, Operation { written, copy: self.copy.clone(), ..Operation::default() });
        self.proceed(request);
    }

    fn hear(&mut self, peer: i64, request: i64) {
        let Some(operation) = self.open.get_mut(&request) else { return };
        operation.heard.insert(peer);
        if self.has_majority(request) {
            self.proceed(request);
        }
    }

    fn has_majority(&self, request: i64) -> bool {
        2 * (self.open[&request].heard.len() + 1) > self.env.peers().len() + 1
    }

    fn proceed(&mut self, request: i64) {
        if let Some(timer) = self.open[&request].timer {
            self.env.clear_timer(timer);
        }
        if !self.has_majority(request) {
            return self.ask(request);
        }
        let Operation { written, is_storing, mut copy, .. } = self.open.remove(&request).unwrap();
        if is_storing {
            return self.env.reply(request, if written.is_none() { copy.value } else { None });
        }
        if written.is_some() {
            copy = Copy { counter: copy.counter + 1, tie_break: request, value: written.clone() };
        }
        self.keep(copy.clone());
        self.open.insert(request, Operation { written, is_storing: true, copy, ..Operation::default() });
        self.proceed(request);
    }

    fn ask(&mut self, request: i64) {
        let operation = self.open.get_mut(&request).unwrap();
        let question = match operation.is_storing {
            true => Message::Store { request, copy: operation.copy.clone() },
            false => Message::Query { request },
        };
        for peer in self.env.peers() {
            if !operation.heard.contains(&peer) {
                self.env.send(peer, &question);
            }
        }
        operation.timer = Some(self.env.set_timer(Duration::from_millis(250), move |node| node.ask(request)));
    }

    fn keep(&mut self, copy: Copy) {
        if copy > self.copy {
            self.copy = copy;
            self.env.save(&self.copy);
        }
    }
}
