/** A rule's sentence, written as one template so that its words and the events that it cites cannot drift apart. */
import type { Breach } from '#contract/judge/suite-link.ts';
import { described } from '#grader/sim/described.ts';
import type { Moment, Operation, Request, Sentence } from '../../kit.d.ts';
import { isMarked } from './history.ts';
import { written } from './values.ts';

type Parts = Breach['sentence'];

class Said implements Sentence {
  readonly isSentence = true;
  readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  toString(): never {
    throw new TypeError('A sentence is no string, because it has links. Put it inside another say`…`');
  }
}

/** A learner's value may be long. */
const partUnitsMax = 160;

const clipped = (text: string): string => (text.length > partUnitsMax ? `${text.slice(0, partUnitsMax)}…` : text);

const isMoment = (part: unknown): part is Moment =>
  typeof part === 'object' && part !== null && isMarked(part) && 'order' in part;

function partsFor(value: unknown): Parts {
  if (value instanceof Said) return value.parts;
  if (isMoment(value)) return [value.order];
  if (Array.isArray(value) && value.some((item) => item instanceof Said)) return spaced(value.map(partsFor));
  return [{ value: clipped(typeof value === 'string' ? value : written(value)) }];
}

const spaced = (all: readonly Parts[]): Parts => all.flatMap((parts, index) => (index > 0 ? [' ', ...parts] : parts));

const isTemplate = (texts: unknown, values: readonly unknown[]): texts is TemplateStringsArray =>
  Array.isArray(texts) &&
  ('raw' in texts || (texts.length > values.length && texts.every((text) => typeof text === 'string')));

/** If it is called with brackets, it says each of its arguments, as `console.log` would. */
export function say(texts: unknown, ...values: unknown[]): Sentence {
  if (!isTemplate(texts, values))
    return new Said(spaced([texts, ...values].map((one) => (typeof one === 'string' ? [one] : partsFor(one)))));
  // A tag gets `undefined` for a text with a stray backslash.
  const textAt = (index: number): string => texts[index] ?? texts.raw[index]!;
  return new Said([textAt(0), ...values.flatMap((value, index) => [...partsFor(value), textAt(index + 1)])]);
}

/** Throws unless a rule's truthy result is a sentence. */
export function partsOf(result: unknown): Parts {
  if (typeof result === 'string') return [result];
  if (result instanceof Said) return result.parts;
  throw new TypeError(`It returned ${described(result)}. Return say\`…\` if the rule is broken, and otherwise nothing`);
}

/** A request's operation and arguments, without its place in the history. */
export function operationOf({ kind, node, at, order, reply, cancelled, ...operation }: Request): Operation {
  return operation;
}

/** `write("v1")`. */
export function callOf({ operation, ...given }: Operation): string {
  const texts = Object.values(given).map((value) => JSON.stringify(value));
  return `${operation}(${texts.join(', ')})`;
}
