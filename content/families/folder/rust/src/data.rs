//! The types that a node can send and save.

use crate::Json;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::convert::Infallible;
use std::time::Duration;

/// What a node can send and save: numbers, `bool`, `char`, `String`, `Duration`, `Option`, `Box`, tuples, arrays, `Vec`,
/// `VecDeque`, `BTreeSet`, `BTreeMap`, and your own types with `#[derive(Data)]`.
#[diagnostic::on_unimplemented(
    message = "a node cannot send or save `{Self}`",
    note = "if the type is yours, put `#[derive(Data)]` before it",
    note = "a HashMap or a HashSet has a random order, so use a BTreeMap or a BTreeSet"
)]
pub trait Data: Sized {
    fn to_json(&self) -> Json;
    /// Panics if the value has another type.
    fn from_json(json: &Json) -> Self;
}

macro_rules! numbers {
    ($variant:ident: $($type:ty)*) => {$(
        impl Data for $type {
            fn to_json(&self) -> Json {
                Json::$variant(*self as _)
            }

            /// A number may have travelled as a map's key, or as the word for one that is not finite.
            fn from_json(json: &Json) -> Self {
                match json {
                    Json::Integer(value) => *value as Self,
                    Json::Float(value) => *value as Self,
                    _ => json.text().parse().unwrap_or_else(|_| json.refuse::<Self>()),
                }
            }
        }
    )*};
}
numbers!(Integer: u8 u16 u32 u64 usize i8 i16 i32 i64 isize);
numbers!(Float: f32 f64);

macro_rules! tuples {
    ($(($($type:ident $place:tt),*))*) => {$(
        impl<$($type: Data),*> Data for ($($type,)*) {
            fn to_json(&self) -> Json {
                Json::List(vec![$(self.$place.to_json()),*])
            }

            fn from_json(json: &Json) -> Self {
                ($($type::from_json(&json.list()[$place]),)*)
            }
        }
    )*};
}
tuples!((A 0, B 1) (A 0, B 1, C 2) (A 0, B 1, C 2, D 3) (A 0, B 1, C 2, D 3, E 4));

macro_rules! collections {
    ($($type:ident $(+ $bound:ident)?),*) => {$(
        impl<T: Data $(+ $bound)?> Data for $type<T> {
            fn to_json(&self) -> Json {
                Json::List(self.iter().map(T::to_json).collect())
            }

            fn from_json(json: &Json) -> Self {
                json.list().iter().map(T::from_json).collect()
            }
        }
    )*};
}
collections!(Vec, VecDeque, BTreeSet + Ord);

impl Data for Json {
    fn to_json(&self) -> Json {
        self.clone()
    }

    fn from_json(json: &Json) -> Self {
        json.clone()
    }
}

impl Data for () {
    fn to_json(&self) -> Json {
        Json::Null
    }

    fn from_json(_: &Json) -> Self {}
}

/// `Option<Infallible>` is the type of a reply that can only be `None`.
impl Data for Infallible {
    fn to_json(&self) -> Json {
        match *self {}
    }

    fn from_json(json: &Json) -> Self {
        json.refuse::<Self>()
    }
}

impl Data for bool {
    fn to_json(&self) -> Json {
        Json::Bool(*self)
    }

    fn from_json(json: &Json) -> Self {
        let Json::Bool(value) = json else { json.refuse::<Self>() };
        *value
    }
}

impl Data for char {
    fn to_json(&self) -> Json {
        Json::Text(self.to_string())
    }

    fn from_json(json: &Json) -> Self {
        json.text().parse().unwrap_or_else(|_| json.refuse::<Self>())
    }
}

impl Data for String {
    fn to_json(&self) -> Json {
        Json::Text(self.clone())
    }

    fn from_json(json: &Json) -> Self {
        json.text().to_owned()
    }
}

/// A verdict shows it as milliseconds. Only a duration that those would round travels as seconds and nanoseconds.
impl Data for Duration {
    fn to_json(&self) -> Json {
        let milliseconds = Json::Float(self.as_nanos() as f64 / 1e6);
        if Self::from_json(&milliseconds) == *self {
            return milliseconds;
        }
        (self.as_secs(), self.subsec_nanos()).to_json()
    }

    fn from_json(json: &Json) -> Self {
        match json {
            Json::List(parts) => Duration::new(Data::from_json(&parts[0]), Data::from_json(&parts[1])),
            _ => Duration::from_nanos((f64::from_json(json) * 1e6).round() as u64),
        }
    }
}

impl<T: Data> Data for Box<T> {
    fn to_json(&self) -> Json {
        T::to_json(self)
    }

    fn from_json(json: &Json) -> Self {
        Box::new(T::from_json(json))
    }
}

impl<T: Data, const LENGTH: usize> Data for [T; LENGTH] {
    fn to_json(&self) -> Json {
        Json::List(self.iter().map(T::to_json).collect())
    }

    fn from_json(json: &Json) -> Self {
        Vec::from_json(json).try_into().unwrap_or_else(|_| json.refuse::<Self>())
    }
}

/// `Some` travels as its value. It needs a wrapper only around `None` or another wrapper, as in `Some(None)`.
impl<T: Data> Data for Option<T> {
    fn to_json(&self) -> Json {
        match self.as_ref().map(T::to_json) {
            Some(json) if json == Json::Null || wrapped(&json).is_some() => Json::Object(vec![("Some".into(), json)]),
            other => other.unwrap_or(Json::Null),
        }
    }

    fn from_json(json: &Json) -> Self {
        (*json != Json::Null).then(|| T::from_json(wrapped(json).unwrap_or(json)))
    }
}

fn wrapped(json: &Json) -> Option<&Json> {
    matches!(json, Json::Object(members) if members.len() == 1 && members[0].0 == "Some").then(|| json.get("Some"))
}

/// An object if its keys are texts or integers, and otherwise a list of pairs.
impl<K: Data + Ord, V: Data> Data for BTreeMap<K, V> {
    fn to_json(&self) -> Json {
        let name = |key: &K| match key.to_json() {
            Json::Text(text) => Some(text),
            Json::Integer(value) => Some(value.to_string()),
            _ => None,
        };
        let members: Option<_> = self.iter().map(|(key, value)| Some((name(key)?, value.to_json()))).collect();
        let pairs = self.iter().map(|(key, value)| Json::List(vec![key.to_json(), value.to_json()]));
        members.map_or_else(|| Json::List(pairs.collect()), Json::Object)
    }

    fn from_json(json: &Json) -> Self {
        let Json::Object(members) = json else { return json.list().iter().map(Data::from_json).collect() };
        members.iter().map(|(name, value)| (K::from_json(&Json::Text(name.clone())), V::from_json(value))).collect()
    }
}
