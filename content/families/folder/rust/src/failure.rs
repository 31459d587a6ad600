//! Finds the learner's line for a call, a panic or an endless loop.

use crate::{Data, Json};
use std::backtrace::Backtrace;
use std::cell::Cell;
use std::io::Write;
use std::panic::{self, AssertUnwindSafe, Location};

const SOLUTION: &str = "src/solution.rs";
const SIGINT: i32 = 2;

thread_local! {
    /// The values of a `failed` frame for the latest panic.
    static DETAILS: Cell<Vec<Json>> = const { Cell::new(Vec::new()) };
}

extern "C" {
    fn signal(number: i32, handler: extern "C" fn(i32)) -> usize;
    fn _exit(code: i32) -> !;
}

pub fn listen() {
    panic::set_hook(Box::new(|info| {
        let payload = info.payload();
        let message = payload.downcast_ref::<String>().map(String::as_str).or(payload.downcast_ref().copied());
        let mut details = vec![Json::Text(format!("panic: {}", message.unwrap_or("with no message")))];
        details.extend(info.location().and_then(own_line).or_else(line_on_stack).map(|line| line.to_json()));
        DETAILS.set(details);
    }));
    // SAFETY: the handler allocates, so it may deadlock, but the judge kills the process a second later anyway.
    unsafe { signal(SIGINT, report_line) };
}

/// The error is the values of a `failed` frame.
pub fn catch<T>(action: impl FnOnce() -> T) -> Result<T, Vec<Json>> {
    panic::catch_unwind(AssertUnwindSafe(action)).map_err(|_| DETAILS.take())
}

pub fn own_line(location: &Location) -> Option<u32> {
    location.file().ends_with(SOLUTION).then(|| location.line())
}

/// Slow, so it is only for panics that the standard library places in its own code.
fn line_on_stack() -> Option<u32> {
    let stack = Backtrace::force_capture().to_string();
    stack.split(SOLUTION).skip(1).find_map(|place| place.split([':', '\n']).nth(1)?.parse().ok())
}

/// The judge interrupts a program that hangs, and reads this from its standard error.
extern "C" fn report_line(_: i32) {
    if let Some(line) = line_on_stack() {
        let _ = writeln!(std::io::stderr(), "At line {line}.");
    }
    // SAFETY: `_exit` may be called from a signal's handler.
    unsafe { _exit(130) }
}
