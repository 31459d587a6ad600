//! The coordinator deals out a phase's tasks, and passes each overdue one to the next worker.

use crate::kata::*;
use std::collections::BTreeMap;
use std::time::Duration;

type Counts = BTreeMap<String, i64>;

#[derive(Clone, Copy, PartialEq, Data)]
pub enum Phase {
    Map,
    Reduce,
}

#[derive(Clone, Data)]
pub struct Id {
    job: String,
    phase: Phase,
    index: usize,
}

#[derive(Data)]
pub enum Message {
    Map { id: Id, text: String },
    Reduce { id: Id, word: String, amounts: Vec<i64> },
    Result { id: Id, counts: Counts },
}

struct Job {
    request: i64,
    words: Vec<String>,
    phase: Phase,
    results: Vec<Option<Counts>>,
}

pub struct Node {
    env: Env,
    jobs: BTreeMap<String, Job>,
}

impl Kata for Node {
    fn new(env: Env) -> Self {
        Node { env, jobs: BTreeMap::new() }
    }

    fn job(&mut self, request: i64, name: String, texts: Vec<String>, words: Vec<String>) {
        self.jobs.insert(name.clone(), Job { request, words, phase: Phase::Map, results: vec![None; texts.len()] });
        for (index, text) in texts.into_iter().enumerate() {
            let id = Id { job: name.clone(), phase: Phase::Map, index };
            self.assign(id.clone(), Message::Map { id, text }, index);
        }
    }

    fn receive(&mut self, from: i64, message: Message) {
        match message {
            Message::Map { id, text } => {
                let mut counts = Counts::new();
                for word in text.split(' ') {
                    *counts.entry(word.into()).or_default() += 1;
                }
                self.env.mapped(id.job.clone(), id.index as i64, &counts);
                self.env.send(from, Message::Result { id, counts });
            }
            Message::Reduce { id, word, amounts } => {
                let total = amounts.iter().sum();
                self.env.reduced(id.job.clone(), id.index as i64, total);
                self.env.send(from, Message::Result { id, counts: [(word, total)].into() });
            }
            Message::Result { id, counts } if self.is_awaited(&id) => self.collect(id, counts),
            Message::Result { .. } => {}
        }
    }
}

impl Node {
    fn is_awaited(&self, id: &Id) -> bool {
        self.jobs.get(&id.job).is_some_and(|job| job.phase == id.phase && job.results[id.index].is_none())
    }

    fn assign(&mut self, id: Id, task: Message, turn: usize) {
        if self.is_awaited(&id) {
            let workers = self.env.groups().workers;
            self.env.send(workers[turn % workers.len()], &task);
            self.env.set_timer(Duration::from_millis(250), move |node| node.assign(id, task, turn + 1));
        }
    }

    fn collect(&mut self, id: Id, counts: Counts) {
        let job = self.jobs.get_mut(&id.job).unwrap();
        job.results[id.index] = Some(counts);
        if job.results.contains(&None) {
            return;
        }
        let Job { request, words, phase, results } = self.jobs.remove(&id.job).unwrap();
        if phase == Phase::Reduce {
            return self.env.reply(request, &results.into_iter().flatten().flatten().collect::<Counts>());
        }
        let job = Job { request, words: Vec::new(), phase: Phase::Reduce, results: vec![None; words.len()] };
        self.jobs.insert(id.job.clone(), job);
        for (index, word) in words.into_iter().enumerate() {
            let amounts = results.iter().flatten().filter_map(|counts| counts.get(&word).copied()).collect();
            let id = Id { job: id.job.clone(), phase: Phase::Reduce, index };
            self.assign(id.clone(), Message::Reduce { id, word, amounts }, index);
        }
    }
}
