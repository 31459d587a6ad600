//! Sends and saves awkward values, and panics unless they arrive as they left.

use crate::kata::*;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Data)]
pub enum Phase {
    Idle = 1 << 2,
    /// A comment, with a comma.
    Busy,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Data)]
pub struct Term(pub u64);

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Data)]
pub struct Key(pub(crate) (u8, i8), Phase);

#[derive(Debug, PartialEq, Data)]
pub struct Unit;

#[derive(Debug, PartialEq, Data)]
pub enum Message {
    Nothing,
    All(Vec<Message>),
    Named { r#type: String, letter: char, json: Box<Unit> },
    Numbers(u64, i64, [f64; 3], f32, VecDeque<Duration>),
    Options(Option<Option<()>>, Option<Option<bool>>, Option<BTreeMap<String, u8>>),
    Tables { by_term: BTreeMap<Term, BTreeSet<Phase>>, by_key: BTreeMap<Key, ()>, by_phase: BTreeMap<Phase, u8> },
}

fn values() -> Message {
    let durations = [Duration::MAX, Duration::from_nanos(1), Duration::ZERO];
    Message::All(vec![
        Message::Nothing,
        Message::Named { r#type: "quote \" slash \\ tab \t zero \0 é 😀".into(), letter: '"', json: Box::new(Unit) },
        Message::Numbers(u64::MAX, i64::MIN, [2.0, 1e300, f64::INFINITY], 0.1, durations.into()),
        Message::Options(Some(Some(())), Some(None), Some([("Some".into(), 1)].into())),
        Message::Options(None, Some(Some(false)), Some(BTreeMap::new())),
        Message::Tables {
            by_term: [(Term(u64::MAX), [Phase::Busy].into())].into(),
            by_key: [(Key((1, -1), Phase::Idle), ())].into(),
            by_phase: [(Phase::Idle, 1)].into(),
        },
    ])
}

pub struct Node;

impl Kata for Node {
    fn new(env: Env) -> Self {
        env.save(&values());
        assert_eq!(env.load(), Some(values()));
        env.send(env.id(), values());
        Node
    }

    fn read(&mut self, _: i64) {}

    fn write(&mut self, _: i64, _: String) {}

    fn receive(&mut self, _: i64, message: Message) {
        assert_eq!(message, values());
        let word = dbg!("arrived");
        print!("all ");
        println!("{word}");
    }
}
