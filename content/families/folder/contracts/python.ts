/** A folder kata's api.pyi and starter.py. The judge never runs this stub: see ../python/driver.py. */
import type { Description } from '#contract/folder/description.ts';
import { type Scalar, typeInWords, type ValueType } from '#contract/folder/value-type.ts';
import { spellCodeSpans, translate } from '#contract/language/vocabulary.ts';
import { pythonModuleOf } from '#content/kata-definition/kata.ts';
import { bulleted, columns, indented, type Lines, signature, spaced, textOf, wrapped } from './layout.ts';
import { contractVocabulary, docIn, type Method, operationsOf, outputsOf } from './names.ts';
import * as terms from './terms.ts';

const indent = '    ';

const scalars: Record<Scalar, string> = {
  string: 'str',
  integer: 'int',
  number: 'float',
  boolean: 'bool',
  json: 'Any',
  null: 'None',
};

function unionOf(types: readonly ValueType[]): string {
  const members = new Set(types.map(({ scalar, isList }) => (isList ? `list[${scalars[scalar]}]` : scalars[scalar])));
  if (members.delete('None') || types.some(({ orNull }) => orNull)) members.add('None');
  return members.has('Any') ? 'Any' : [...members].join(' | ');
}

const typed = ({ parameters }: Method): string[] => parameters.map(({ name, type }) => `${name}: ${unionOf([type])}`);

/** Keeps an author's text from ending its docstring. */
const safe = (text: string): string => text.replaceAll('\\', '\\\\').replaceAll('"', '\\"');

const inPython = (description: Description, doc: string): string => safe(docIn(description, 'python', doc));

function docstring(text: string): string[] {
  // The closing quotes must fit too, if one line is enough.
  const lines = wrapped(`"""${text}`, columns - 2 * indent.length - 3);
  return lines.length === 1 ? [`${lines[0]}"""`] : [...lines, '"""'];
}

function method(name: string, parameters: string[], result: string, doc: string, body: Lines = false): string[] {
  const all = ['self', ...parameters];
  const width = columns - indent.length;
  const head = signature(`def ${name}`, all, ` -> ${result}:`, width, indent);
  // Ruff tries the parameters on one line of their own first.
  const together = indent + all.join(', ');
  const folded = head.length > 1 && together.length <= width ? [head[0]!, together, head.at(-1)!] : head;
  return [...folded, ...indented(indent, doc !== '' && docstring(doc), body)];
}

const messages =
  'JSON is dicts with str keys, lists, str, int, float, bool and None. A tuple arrives as a list, and a subclass, such as a Counter or an IntEnum, as its base. Otherwise a message arrives as it was sent, with its keys in order. The judge refuses a set, a dataclass or an int key, so convert them with `sorted`, `dataclasses.asdict` or `str`.';

const modules =
  'The only other modules are abc, bisect, collections, contextlib, copy, dataclasses, datetime, enum, functools, graphlib, hashlib, heapq, http, itertools, json, logging, math, operator, random, re, string, sys, textwrap, types and typing. `datetime` has no clock, and `sys` little more than stdout and stderr. To debug, print or log.';

export function pythonContract(description: Description): string {
  const vocabulary = contractVocabulary(description, 'python');
  const told = (text: string): string => safe(spellCodeSpans(text, vocabulary));
  const operations = operationsOf(description, 'python');
  const answered = operations.filter(({ reply }) => reply);
  const replies = answered.map(({ key, reply }) => `\`${key}\` takes ${typeInWords(reply!)}.`);
  const replyTypes = ['request: int', `value: ${unionOf(answered.map(({ reply }) => reply!))}`];
  const hasDisk = terms.hasDisk(description);
  const header = spaced(
    wrapped(`"""${told(terms.introduction(description))}`, columns),
    bulleted(terms.promises(description).map(told), columns),
    ...terms.conditions(description).map((text) => wrapped(text, columns)),
  );
  const notes = spaced(
    wrapped(`"""Import these types from \`${pythonModuleOf(description.slug)}\`. ${messages}`, columns),
    wrapped(modules, columns),
  );
  const disk = spaced(
    method('load', [], 'Any', 'The last saved JSON, or None at the first start.'),
    method('save', ['state: object'], 'None', 'Any JSON. Durable once it returns.'),
  );
  const environment = spaced(
    ['@property', method('id', [], 'int', 'This node’s id.')],
    ['@property', method('peers', [], 'tuple[int, ...]', `The ${terms.peers(description)}`)],
    description.groups && ['@property', method('groups', [], 'Mapping[str, tuple[int, ...]]', `Holds ${terms.groups}`)],
    hasDisk && ['@property', method('disk', [], 'Disk', 'All that survives a crash.')],
    method('send', ['to: int', 'message: object'], 'None', `Any JSON. ${terms.fates(description)}`),
    answered.length > 0 &&
      method('reply', replyTypes, 'None', translate(terms.sentences('Answers a request.', ...replies), vocabulary)),
    ...outputsOf(description, 'python').map((output) =>
      method(output.name, typed(output), 'None', inPython(description, output.doc ?? terms.anyOutput)),
    ),
    method(
      'set_timer',
      ['milliseconds: float', 'callback: Callable[[], object]'],
      'Timer',
      'Calls back once, after at least that long.',
    ),
    method('clear_timer', ['timer: Timer | None'], 'None', 'Does nothing if the timer has fired.'),
    method('random', [], 'float', 'Uniform in [0, 1), and seeded.'),
    method('now', [], 'float', terms.clock(description)),
  );
  const node = spaced(
    '"""You define this class."""',
    method(
      '__init__',
      ['environment: Environment'],
      'None',
      `Called ${terms.starts(description)}. It may already send and set timers.`,
    ),
    ...operations.map((operation) => {
      const ids = operation === answered[0] && `\`request\` ${terms.requestIds}`;
      return method(
        operation.name,
        typed(operation),
        'None',
        terms.sentences(inPython(description, operation.doc ?? terms.anyOperation), ids),
      );
    }),
    method('receive', ['sender: int', 'message: Any'], 'None', 'The message is yours to change.'),
  );
  return textOf(
    spaced(
      [header, '"""'],
      [
        `from collections.abc import Callable${description.groups ? ', Mapping' : ''}`,
        'from typing import Any, TypeAlias',
      ],
      ['Timer: TypeAlias = int', '"""A timer’s id. Ids start at 1, so `if timer:` is a safe check."""'],
      hasDisk && ['class Disk:', indented(indent, disk)],
      ['class Environment:', indented(indent, environment)],
      ['class Node:', indented(indent, node)],
      `__all__ = [${hasDisk ? '"Disk", ' : ''}"Environment", "Timer"]`,
      [notes, '"""'],
    ),
  );
}

export function pythonStarter(description: Description, isBare: boolean): string {
  const defined = (name: string, parameters: string[], doc: string, body?: string): string[] =>
    isBare ? method(name, parameters, 'None', '', 'pass') : method(name, parameters, 'None', doc, body);
  const members = spaced(
    defined(
      '__init__',
      ['environment: Environment'],
      `Runs ${terms.starts(description)}.`,
      'self.environment = environment',
    ),
    ...operationsOf(description, 'python').map((operation) => {
      const advice = operation.reply && 'Call self.environment.reply(request, …), now or later.';
      const doc = terms.sentences(inPython(description, operation.doc ?? terms.anyOperation), advice);
      return defined(operation.name, typed(operation), doc);
    }),
    defined(
      'receive',
      ['sender: int', 'message: Any'],
      'Gets what a node passed to self.environment.send(to, message).',
    ),
  );
  const imports = spaced('from typing import Any', `from ${pythonModuleOf(description.slug)} import Environment`);
  return textOf(imports, '', '', 'class Node:', indented(indent, members));
}
