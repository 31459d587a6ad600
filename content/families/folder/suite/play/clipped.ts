/** How a trace shows a value: whole, or as the beginning of its JSON. */
import type { Json } from '../../kit.d.ts';
import { type Carried, unpacked } from './carried.ts';

/** These keep a flood within the size of a verdict. */
const valueUnitsMax = { usual: 400, inFlood: 40 };
const floodMessagesMin = 1_500;
const typeUnitsMax = 24;
const sentenceUnitsMax = 80;

/** How many characters a trace shows of each value, in an execution with this many messages. It never rises. */
export const shownUnitsMax = (messages: number): number =>
  messages < floodMessagesMin ? valueUnitsMax.usual : valueUnitsMax.inFlood;

/** All that is left of a value that is too long to show. */
export class Clipped {
  readonly text: string;
  /** Only a message has one. */
  readonly type: string | undefined;

  constructor(text: string, type?: string) {
    this.text = text;
    this.type = type;
  }

  get bytes(): number {
    return 96 + this.text.length;
  }
}

/** Undefined if a trace may show the state whole. */
export function clippedState(state: Carried, unitsMax: number): Clipped | undefined {
  const text = beginning(unpacked(state), unitsMax);
  return text.length > unitsMax ? new Clipped(text) : undefined;
}

/** Undefined if a trace may show the message whole. */
export function clippedMessage(message: Carried, unitsMax: number): Clipped | undefined {
  const { type, body } = typeAndBody(message);
  const text = beginning(body, unitsMax);
  return text.length > unitsMax ? new Clipped(text, type) : undefined;
}

export function typeAndBody(carried: Carried): { type: string | undefined; body: Json } {
  const message = unpacked(carried);
  const fields = typeof message === 'object' && !Array.isArray(message) ? message : null;
  const key = ['type', 'kind'].find((name) => typeof fields?.[name] === 'string');
  if (key === undefined) return { type: undefined, body: message };
  const { [key]: type, ...body } = fields!;
  return { type: firstUnits(type as string, typeUnitsMax), body };
}

export function shownValue(value: Json | Clipped, unitsMax: number): Json {
  const text = value instanceof Clipped ? value.text : beginning(value, unitsMax);
  return text.length > unitsMax ? `${text.slice(0, unitsMax)}…` : (value as Json);
}

/** A value's JSON for a sentence, with an ellipsis if it is long. */
export function shownJson(value: Json): string {
  const text = beginning(value, sentenceUnitsMax);
  return text.length > sentenceUnitsMax ? `${text.slice(0, sentenceUnitsMax)}…` : text;
}

/** V8's slice keeps its whole text alive, so this makes a copy. */
const firstUnits = (text: string, units: number): string =>
  text.length > units ? text.slice(0, units).split('').join('') : text;

/** The value's JSON, or else its first `unitsMax` + 1 characters. The work does not grow with a long log or string. */
function beginning(value: Json, unitsMax: number): string {
  const parts: string[] = [];
  let left = unitsMax + 1;
  const add = (text: string): void => {
    if (left > 0) parts.push(text.length > left ? text.slice(0, left) : text);
    left -= text.length;
  };
  const write = (part: Json): void => {
    if (left <= 0) return;
    if (typeof part === 'string') return add(JSON.stringify(part.slice(0, left)));
    if (typeof part !== 'object' || part === null) return add(JSON.stringify(part));
    const keys = Array.isArray(part) ? undefined : Object.keys(part);
    add(keys ? '{' : '[');
    for (let index = 0; index < (keys ?? (part as Json[])).length && left > 0; index++) {
      if (index > 0) add(',');
      if (keys) {
        write(keys[index]!);
        add(':');
      }
      write((part as Record<string | number, Json>)[keys?.[index] ?? index]!);
    }
    add(keys ? '}' : ']');
  };
  write(value);
  return parts.join('');
}
