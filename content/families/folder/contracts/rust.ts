/** A folder kata's contract and starter in Rust, and what ties them to the driver in ../rust. */
import type { Description } from '#contract/folder/description.ts';
import type { Scalar, ValueType } from '#contract/folder/value-type.ts';
import { localTraits } from '#contract/language/local-languages.ts';
import { bulleted, indented, type Lines, signature, spaced, textOf, wrapped } from './layout.ts';
import { docIn, groupNamesIn, type Method, operationsOf, outputsOf, replyTerms } from './names.ts';
import { countsBytes } from './scenes.ts';
import * as terms from './terms.ts';

const columns = 100;
const indent = '    ';

const scalars: Record<Scalar, string> = {
  string: 'String',
  integer: 'i64',
  number: 'f64',
  boolean: 'bool',
  json: 'dojo::Json',
  null: 'Option<std::convert::Infallible>',
};

function rustType({ scalar, isList, orNull }: ValueType): string {
  const name = isList ? `Vec<${scalars[scalar]}>` : scalars[scalar];
  return orNull && (isList || scalar !== 'json') ? `Option<${name}>` : name;
}

/** A node may hand over any value of its own as JSON. */
const handedType = (type: ValueType): string => (type.scalar === 'json' ? '&impl Data' : rustType(type));

/** Those that `reply` takes. If only one is an `Option`, a bare `None` needs no annotation. */
function replyTypes(description: Description): string[] {
  const replies = operationsOf(description, 'rust').flatMap(({ reply }) => reply ?? []);
  if (replies.some(({ scalar }) => scalar === 'json')) return ['&impl Data'];
  const values = replies.filter(({ scalar }) => scalar !== 'null');
  const orNull = replies.some((one) => one.orNull || one.scalar === 'null');
  const kinds = new Set(values.map((one) => rustType({ ...one, orNull: false })));
  if (kinds.size === 1) return [rustType({ ...values[0]!, orNull })];
  const types = new Set((values.some((one) => one.orNull) ? values : replies).map(rustType));
  return [...types, ...(values.length < replies.length ? ['()'] : [])];
}

const comment = (mark: string, text: string, width: number): string[] =>
  indented(`${mark} `, wrapped(text, width - mark.length - 1));

const member = (doc: string, ...declaration: Lines[]): Lines => [comment('///', doc, columns - 4), declaration];

const declared = (head: string, parameters: string[], tail: string): string[] =>
  signature(head, parameters, tail, columns - 4, indent);

const operationHead = ({ name, parameters }: Method, tail: string): string[] =>
  declared(`fn ${name}`, ['&mut self', ...parameters.map((one) => `${one.name}: ${rustType(one.type)}`)], tail);

const operationDoc = (description: Description, { doc }: Method): string =>
  docIn(description, 'rust', doc ?? terms.anyOperation);

const body = (head: string, ...members: Lines[]): Lines => [`${head} {`, indented(indent, members), '}'];

const getter = (doc: string, name: string, type: string, value: string): Lines =>
  member(doc, body(`pub fn ${name}(&self) -> ${type}`, value));

/** The judge learns the caller's line. */
const action = (doc: string, name: string, parameters: string[], statement: string, returns = ''): Lines =>
  member(
    doc,
    '#[track_caller]',
    declared(`pub fn ${name}`, ['&self', ...parameters], `${returns} {`),
    indent + statement,
    '}',
  );

const tell = (key: string, values: string[]): string =>
  `self.0.tell("${key}", &[${values.map((value) => `${value}.to_json()`).join(', ')}]);`;

const aboutRust = (description: Description): string[] => [
  'A message is your enum `Message`. It, the saved state and the types within them must derive `Data`. They may hold numbers, `bool`, `String`, `Duration`, `Option`, `Box`, tuples, arrays, `Vec`, `VecDeque`, `BTreeSet` and `BTreeMap`.',
  `All nodes run in one process, and the judge replays each alone. So keep no state in a \`static\`, start no threads, and take time and random numbers from \`Env\`. ${localTraits.rust.aboutOrder}`,
  ...(countsBytes(description)
    ? ['For a budget, a struct or a variant is a JSON object. A member "type" names the variant.']
    : []),
  'To debug, use `println!` or `dbg!`. A counterexample shows what its events printed.',
];

function envMembers(description: Description): string[] {
  const replies = replyTypes(description);
  const isOpen = replies[0] === '&impl Data';
  return spaced(
    getter('This node’s id.', 'id', 'i64', 'Data::from_json(self.0.constant("id"))'),
    getter(`The ${terms.peers(description)}`, 'peers', 'Vec<i64>', 'Data::from_json(self.0.constant("peers"))'),
    description.groups &&
      member(
        `Returns ${terms.groups}`,
        body(
          'pub fn groups(&self) -> Groups',
          body(
            'Groups',
            groupNamesIn(description, 'rust').map(
              ({ key, name }) => `${name}: Data::from_json(self.0.constant("groups").get("${key}")),`,
            ),
          ),
        ),
      ),
    action(
      `Sends a copy of a message, which you may pass by reference. ${terms.fates(description)}`,
      'send',
      ['to: i64', 'message: impl std::borrow::Borrow<Message>'],
      tell('send', ['to', 'message.borrow()']),
    ),
    replies.length > 0 &&
      action(
        terms.sentences('Answers a request.', ...replyTerms(description, 'rust'), isOpen && 'For None, pass `&()`.'),
        'reply',
        ['request: i64', `value: ${replies.length > 1 ? 'impl Reply' : replies[0]}`],
        tell('reply', ['request', 'value']),
      ),
    ...outputsOf(description, 'rust').map(({ key, name, doc = terms.anyOutput, parameters }) =>
      action(
        docIn(description, 'rust', doc),
        name,
        parameters.map((one) => `${one.name}: ${handedType(one.type)}`),
        tell(
          key,
          parameters.map((one) => one.name),
        ),
      ),
    ),
    terms.hasDisk(description) &&
      spaced(
        getter(
          'The last saved state, which must have this type. `None` at the first start.',
          'load<T: Data>',
          'Option<T>',
          'self.0.load()',
        ),
        action(
          'Replaces the saved state, and is durable once it returns.',
          'save',
          ['state: &impl Data'],
          'self.0.save(state);',
        ),
      ),
    action(
      'Runs the callback once, after this much virtual time. It gets your node, as in `env.set_timer(Duration::from_millis(250), move |node| node.retry(request))`.',
      'set_timer',
      ['delay: Duration', "callback: impl FnOnce(&mut Node) + 'static"],
      'self.0.set_timer(delay, callback)',
      ' -> Timer',
    ),
    action('Cancels the timer, unless it has fired.', 'clear_timer', ['timer: Timer'], 'self.0.clear_timer(timer);'),
    getter('Uniform in [0, 1), and seeded.', 'random', 'f64', 'self.0.random()'),
    getter(terms.clock(description).replace('Milliseconds', 'The time'), 'now', 'Duration', 'self.0.now()'),
  );
}

function contract(description: Description): string {
  const operations = operationsOf(description, 'rust');
  const answered = operations.find(({ reply }) => reply);
  const replies = replyTypes(description);
  const told = (text: string): string => docIn(description, 'rust', text);
  const width = columns - 4;
  const header = spaced(
    wrapped(told(terms.introduction(description)), width),
    bulleted(terms.promises(description).map(told), width),
    ...[...terms.conditions(description), ...aboutRust(description)].map((text) => wrapped(text, width)),
  );
  const methods = spaced(
    member(`Runs ${terms.starts(description)}. It may already send and set timers.`, 'fn new(env: Env) -> Self;'),
    ...operations.map((operation) => {
      const ids = operation === answered && `A request ${terms.requestIds}`;
      return member(terms.sentences(operationDoc(description, operation), ids), operationHead(operation, ';'));
    }),
    member(
      'Gets a copy of what a node passed to [`Env::send`].',
      'fn receive(&mut self, from: i64, message: Message);',
    ),
  );
  const groups = groupNamesIn(description, 'rust').map(({ name }) => `pub ${name}: Vec<i64>,`);
  return textOf(
    spaced(
      [indented('//! ', header), '#![allow(dead_code)]'],
      ['use crate::solution::{Message, Node};', 'pub use dojo::{Data, Timer};', 'use std::time::Duration;'],
      ['/// What your `Node` implements.', body('pub trait Kata', methods)],
      [
        '/// Everything that a node can access. A clone belongs to the same node.',
        ['#[derive(Clone, Debug)]', 'pub struct Env(pub(crate) dojo::Life<Node>);'],
      ],
      body('impl Env', envMembers(description)),
      groups.length > 0 && ['/// Each group’s ids.', '#[derive(Clone, Debug)]', body('pub struct Groups', groups)],
      replies.length > 1 && [
        ['/// The types that [`Env::reply`] takes.', 'pub trait Reply: Data {}'],
        replies.map((type) => `impl Reply for ${type} {}`),
      ],
    ),
  );
}

function binding(description: Description): string {
  const arm = (key: string, name: string, count: number): string[] => {
    const given = Array.from({ length: count }, (_, at) => `take(&given[${at}])`);
    return signature(`${key} => Kata::${name}`, ['node', ...given], ',', columns - 8, indent);
  };
  const arms = [
    ...operationsOf(description, 'rust').map(({ key, name, parameters }) => arm(`"${key}"`, name, parameters.length)),
    arm('"receive"', 'receive', 2),
    '_ => unreachable!("{name}"),',
  ];
  return textOf(
    spaced(
      '//! Tells the driver about this kata. Your code belongs in solution.rs.',
      ['#[allow(unused_imports)]', '#[macro_use]', 'extern crate dojo;'],
      ['mod kata;', 'mod solution;'],
      ['use dojo::{Data, Json};', 'use kata::{Env, Kata};', 'use solution::Node;'],
      body('fn main()', `dojo::serve("${description.slug}", |life| Kata::new(Env(life)), invoke)`),
      body('fn invoke(node: &mut Node, name: &str, given: &[Json])', body('match name', arms)),
      body('fn take<T: Data>(json: &Json) -> T', 'T::from_json(json)'),
    ),
  );
}

function starter(description: Description): string {
  const methods = operationsOf(description, 'rust').map((operation) => {
    const advice = operation.reply && 'Use self.env.reply(request, …).';
    const lines = operationHead(operation, ' {}');
    const whole = lines.length > 1 ? [...lines.slice(0, -1), ') {', '}'] : lines;
    return member(terms.sentences(operationDoc(description, operation), advice), whole);
  });
  return textOf(
    spaced(
      comment('//!', `kata.rs is the contract. ${localTraits.rust.aboutOrder}`, columns),
      ['use crate::kata::*;', 'use std::collections::{BTreeMap, BTreeSet};', 'use std::time::Duration;'],
      [
        '/// Add a variant for each kind of message. Each type that you send or save must derive `Data`.',
        '#[derive(Clone, Debug, Data)]',
        body('pub enum Message', 'Example { count: i64, text: String },'),
      ],
      body('pub struct Node', 'env: Env,'),
      body(
        'impl Kata for Node',
        spaced(
          member(`Runs ${terms.starts(description)}.`, body('fn new(env: Env) -> Self', 'Node { env }')),
          ...methods,
          member(
            'Gets what a node passed to self.env.send(to, message).',
            'fn receive(&mut self, from: i64, message: Message) {}',
          ),
        ),
      ),
    ),
  );
}

/** The empty `[workspace]` keeps the folder out of any that surrounds it. A verdict needs optimised code, with lines. */
const manifest = `[package]
name = "solution"
version = "0.1.0"
edition = "2021"
rust-version = "1.78"

[dependencies]
dojo = { path = "dojo" }

[profile.dev]
opt-level = 1

[workspace]
`;

/** Texts by their paths within a working folder. */
export const rustFiles = (description: Description): Record<string, string> => ({
  [localTraits.rust.solution]: starter(description),
  'src/kata.rs': contract(description),
  'src/main.rs': binding(description),
  'Cargo.toml': manifest,
});
