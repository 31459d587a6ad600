//! Frames to and from the judge, as Quorum Dojo's protocol describes them.

use crate::Json;
use std::cell::{Cell, RefCell};
use std::fmt::Arguments;
use std::fs::File;
use std::io::{stdin, stdout, Write};
use std::os::fd::AsFd;

/// Keeps a loop that sends without end from filling the memory.
const UNSENT_BYTES_MAX: usize = 32_768;

thread_local! {
    static OUTPUT: File = take_standard_output();
    static UNSENT: RefCell<String> = const { RefCell::new(String::new()) };
    static UNFINISHED_LINE: Cell<String> = const { Cell::new(String::new()) };
    static IS_HEARD: Cell<bool> = const { Cell::new(true) };
    /// Only a watched life can appear in a verdict, so no other reports its lines or output.
    pub static IS_WATCHED: Cell<bool> = const { Cell::new(false) };
}

extern "C" {
    fn dup2(from: i32, to: i32) -> i32;
}

/// Any other write to standard output reaches standard error from here on.
fn take_standard_output() -> File {
    let output = stdout().as_fd().try_clone_to_owned().expect("standard output is open");
    // SAFETY: both descriptors are open, and stay so.
    unsafe { dup2(2, 1) };
    output.into()
}

pub fn tell(name: &str, values: impl IntoIterator<Item = Json>) {
    if !IS_HEARD.get() {
        return;
    }
    let frame = Json::List([Json::Text(name.into())].into_iter().chain(values).collect());
    let unsent_bytes = UNSENT.with_borrow_mut(|unsent| {
        frame.write(unsent);
        unsent.push('\n');
        unsent.len()
    });
    if unsent_bytes > UNSENT_BYTES_MAX {
        flush();
    }
}

pub fn ask(name: &str, values: impl IntoIterator<Item = Json>) -> Json {
    assert!(IS_HEARD.get(), "this node has crashed");
    tell(name, values);
    read().swap_remove(1)
}

/// Runs `action` without telling the judge anything.
pub fn unheard<T>(action: impl FnOnce() -> T) -> T {
    IS_HEARD.set(false);
    let result = action();
    end_output();
    IS_HEARD.set(true);
    result
}

/// Ends the process once the judge has closed its input.
pub fn read() -> Vec<Json> {
    flush();
    let mut line = String::new();
    if stdin().read_line(&mut line).unwrap_or(0) == 0 {
        std::process::exit(0);
    }
    match Json::parse(line.trim_end()) {
        Json::List(frame) => frame,
        other => other.refuse::<Vec<Json>>(),
    }
}

/// What `print!` calls.
pub fn print(text: Arguments) {
    if !IS_WATCHED.get() {
        return;
    }
    let mut lines = UNFINISHED_LINE.take() + &text.to_string();
    if let Some(end) = lines.rfind('\n') {
        tell("print", [Json::Text(lines[..end].into())]);
        lines.drain(..=end);
    }
    UNFINISHED_LINE.set(lines);
}

/// The judge takes only whole lines, so an event's end also ends its last.
pub fn end_output() {
    let line = UNFINISHED_LINE.take();
    if !line.is_empty() {
        tell("print", [Json::Text(line)]);
    }
}

fn flush() {
    UNSENT.with_borrow_mut(|unsent| {
        // If the judge has gone, the next read ends the process.
        let _ = OUTPUT.with(|mut output| output.write_all(unsent.as_bytes()));
        unsent.clear();
    });
}
