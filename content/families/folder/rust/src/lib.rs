//! The driver of every kata in a folder. It hosts the nodes, and answers the judge for them.

mod data;
mod failure;
mod json;
mod life;
mod wire;

pub use data::Data;
pub use dojo_derive::Data;
pub use json::Json;
pub use life::{Life, Timer};
pub use wire::print;

use std::collections::BTreeMap;

// These replace the standard library's, so that a counterexample can show what each event printed.

#[macro_export]
macro_rules! print {
    ($($argument:tt)*) => { $crate::print(format_args!($($argument)*)) };
}

#[macro_export]
macro_rules! println {
    () => { $crate::print!("\n") };
    ($($argument:tt)*) => { $crate::print!("{}\n", format_args!($($argument)*)) };
}

#[macro_export]
macro_rules! eprint {
    ($($argument:tt)*) => { $crate::print!($($argument)*) };
}

#[macro_export]
macro_rules! eprintln {
    ($($argument:tt)*) => { $crate::println!($($argument)*) };
}

#[macro_export]
macro_rules! dbg {
    () => { $crate::println!("[line {}]", line!()) };
    ($value:expr $(,)?) => {
        match $value {
            value => {
                $crate::println!("[line {}] {} = {:?}", line!(), stringify!($value), &value);
                value
            }
        }
    };
    ($($value:expr),+ $(,)?) => { ($($crate::dbg!($value),)+) };
}

/// Answers the judge until it closes the input. `invoke` calls a node's method by its name in kata.json.
pub fn serve<N>(slug: &str, create: fn(Life<N>) -> N, invoke: fn(&mut N, &str, &[Json])) -> ! {
    failure::listen();
    let mut lives: BTreeMap<u64, (Life<N>, Option<N>)> = BTreeMap::new();
    loop {
        let frame = wire::read();
        let number = u64::from_json(&frame[1]);
        match frame[0].text() {
            "hello" => wire::tell("hello", [1.to_json(), Json::Text(slug.into())]),
            "start" => {
                lives.insert(number, (Life::new(bool::from_json(&frame[5])), None));
                wire::tell("done", []);
            }
            "end" => {
                // A crash is no orderly exit, so the judge hears nothing of a `Drop`.
                let (life, node) = lives.remove(&number).unwrap();
                wire::unheard(|| failure::catch(|| (life.end(), drop(node))).is_ok());
            }
            kind => {
                let (life, node) = lives.get_mut(&number).unwrap();
                life.begin_event(f64::from_json(&frame[2]));
                let outcome = failure::catch(|| {
                    if kind == "timer" {
                        return life.fire(Data::from_json(&frame[3]), node.as_mut().unwrap());
                    }
                    let given = Json::parse(frame[5].text());
                    match node {
                        Some(node) => invoke(node, frame[4].text(), given.list()),
                        None => *node = Some(create(life.with_constants(&given.list()[0]))),
                    }
                });
                wire::end_output();
                match outcome {
                    Ok(()) => wire::tell("done", []),
                    Err(details) => wire::tell("failed", details),
                }
            }
        }
    }
}
