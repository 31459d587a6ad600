//! One node from its start to its crash: the part of its `Env` that no kata changes.

use crate::{failure, wire, Data, Json};
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::fmt;
use std::panic::Location;
use std::rc::Rc;
use std::time::Duration;

/// What `set_timer` returns, and `clear_timer` takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Timer(u64);

type Callback<N> = Box<dyn FnOnce(&mut N)>;

struct State<N> {
    is_watched: bool,
    constants: OnceCell<Json>,
    clock_ms: Cell<f64>,
    calls: Cell<u64>,
    last_timer: Cell<u64>,
    timers: RefCell<BTreeMap<u64, Callback<N>>>,
}

/// `N` is the node's type. Clones refer to the same life.
pub struct Life<N>(Rc<State<N>>);

impl<N> Clone for Life<N> {
    fn clone(&self) -> Self {
        Life(self.0.clone())
    }
}

impl<N> fmt::Debug for Life<N> {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str("..")
    }
}

impl<N> Life<N> {
    pub(crate) fn new(is_watched: bool) -> Self {
        Life(Rc::new(State {
            is_watched,
            constants: OnceCell::new(),
            clock_ms: Cell::default(),
            calls: Cell::default(),
            last_timer: Cell::default(),
            timers: RefCell::default(),
        }))
    }

    pub(crate) fn with_constants(&self, constants: &Json) -> Self {
        self.0.constants.get_or_init(|| constants.clone());
        self.clone()
    }

    pub(crate) fn begin_event(&self, clock_ms: f64) {
        self.0.clock_ms.set(clock_ms);
        wire::IS_WATCHED.set(self.0.is_watched);
    }

    pub(crate) fn fire(&self, timer: u64, node: &mut N) {
        let callback = self.0.timers.borrow_mut().remove(&timer);
        callback.expect("the judge fires only pending timers")(node);
    }

    /// A callback may hold a clone of its life, which would then never be freed.
    pub(crate) fn end(&self) {
        self.0.timers.take();
    }

    /// `id`, `peers`, `groups` or `now`.
    pub fn constant(&self, name: &str) -> &Json {
        self.0.constants.get().expect("the node has started").get(name)
    }

    pub fn now(&self) -> Duration {
        let now_ms = f64::from_json(self.constant("now")) + self.0.clock_ms.get();
        Duration::from_nanos((now_ms * 1e6).round() as u64)
    }

    pub fn random(&self) -> f64 {
        f64::from_json(&wire::ask("random", []))
    }

    /// Hands the judge a message, a reply or an output.
    #[track_caller]
    pub fn tell(&self, name: &str, values: &[Json]) {
        self.call(Json::Null, name, values);
    }

    #[track_caller]
    pub fn save(&self, state: &impl Data) {
        self.call(Json::Text("disk".into()), "save", &[state.to_json()]);
    }

    pub fn load<T: Data>(&self) -> Option<T> {
        let saved = Json::parse(wire::ask("ask", [Json::Text("disk".into()), Json::Text("load".into())]).text());
        (saved != Json::Null).then(|| T::from_json(&saved))
    }

    #[track_caller]
    pub fn set_timer(&self, delay: Duration, callback: impl FnOnce(&mut N) + 'static) -> Timer {
        let id = count(&self.0.last_timer);
        self.0.timers.borrow_mut().insert(id, Box::new(callback));
        self.tell_line();
        wire::tell("setTimer", [id.to_json(), Json::Float(delay.as_nanos() as f64 / 1e6)]);
        Timer(id)
    }

    pub fn clear_timer(&self, Timer(id): Timer) {
        let callback = self.0.timers.borrow_mut().remove(&id);
        if callback.is_some() {
            wire::tell("clearTimer", [id.to_json()]);
        }
    }

    #[track_caller]
    fn call(&self, holder: Json, name: &str, values: &[Json]) {
        let head = [count(&self.0.calls).to_json(), holder, Json::Text(name.into())];
        self.tell_line();
        wire::tell("call", head.into_iter().chain(values.iter().map(|value| Json::Text(value.written()))));
    }

    #[track_caller]
    fn tell_line(&self) {
        if let Some(line) = failure::own_line(Location::caller()).filter(|_| self.0.is_watched) {
            wire::tell("line", [line.to_json()]);
        }
    }
}

fn count(counter: &Cell<u64>) -> u64 {
    counter.set(counter.get() + 1);
    counter.get()
}
