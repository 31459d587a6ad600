/**
 * Labels the learner's own messages. A label has no room for all of their fields, so it keeps those that tell one
 * message from another of its type. The clients' values come first: the reader can then follow “v1” from its write,
 * through the messages and disks, to a read.
 */
import { clip, inLine, isObject } from '#content/words/reading.ts';
import type { MessageWords } from '#content/words/telling.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';
import { briefMost, type Carried, labelMost, typeText, wholeText } from './messages.ts';
import { notesOf } from './notes.ts';
import { literal } from './values.ts';

export interface Labels {
  /** `store #7` and `{"v1", 2, 339}`. */
  inDiagram(message: TraceMessage): MessageWords;
  /** `store #7 {"v1", counter: 2, tieBreak: 339}`. */
  inList(message: TraceMessage): string;
}

/** The characters for a message's fields in the list, and for one of them anywhere. */
const listMost = 56;
const fieldMost = 20;
/** Bounds on the search of a hostile message. */
const fieldsMost = 24;
const depthMost = 4;

export function messageLabels({ events }: Trace, carried: Carried): Labels {
  const messages = events.flatMap(({ sent = [], message }) => (message ? [message, ...sent] : sent));
  const requestIds = new Set<unknown>(events.flatMap((event) => notesOf(event).request?.id ?? []));
  const byType = new Map<string, Map<string, Label>>();
  for (const [type, alike] of Map.groupBy(messages, typeText)) {
    const bodies = new Map(alike.map(({ body }) => [JSON.stringify(body), body]));
    const labels = labelsForType([...bodies.values()], carried, requestIds);
    byType.set(type, new Map([...bodies.keys()].map((json, place) => [json, labels[place]!])));
  }
  function words(message: TraceMessage, form: 'short' | 'long'): MessageWords {
    const type = typeText(message);
    const { id = '', [form]: fields = '' } = byType.get(type)?.get(JSON.stringify(message.body)) ?? {};
    if (type !== '') return { label: clip(type, labelMost - id.length) + id, brief: clip(type, briefMost), fields };
    const whole = wholeText(message, form === 'short' ? labelMost : listMost);
    const label = whole.endsWith('…') && fields !== '' ? fields + id : whole;
    return { label, brief: clip(label, briefMost) };
  }
  return {
    inDiagram: (message) => words(message, 'short'),
    inList(message) {
      const { label, fields } = words(message, 'long');
      return fields ? `${label} ${fields}` : label;
    },
  };
}

interface Label {
  /** ` #7`, if the message names a client's request. */
  id: string;
  short: string;
  long: string;
}

interface Field {
  name: string;
  value: unknown;
  text: string;
  hasClientValue: boolean;
}

/** A message's fields, by their path. */
type Fields = ReadonlyMap<string, Field>;

/** One label for each of the distinct `bodies`. */
function labelsForType(bodies: readonly unknown[], carried: Carried, requestIds: ReadonlySet<unknown>): Label[] {
  const all = bodies.map((body): Fields => new Map(fieldsIn(body, carried).slice(0, fieldsMost)));
  // The database does not keep the fields' order.
  const paths = [...new Set(all.flatMap((fields) => [...fields.keys()]))].slice(0, fieldsMost).sort();
  const idPath = paths.find(
    (path) => /^\.(req\w*|\w*id)$/i.test(path) && all.every((fields) => requestIds.has(fields.get(path)?.value)),
  );
  const shown = tellingPaths(
    paths.filter((path) => path !== idPath),
    all,
  );
  const chosen = all.map((fields) => shown.flatMap((path) => fields.get(path) ?? []));
  const ids = all.map((fields) => (idPath && requestIds.size > 1 ? ` #${fields.get(idPath)!.text}` : ''));
  const named = chosen.map((fields) => fields.map(withName));
  const namesFit = named.every((texts) => `{${texts.join(', ')}}`.length <= labelMost);
  const short = distinct(namesFit ? named : chosen.map((fields) => fields.map(({ text }) => text)), ids, labelMost);
  const long = distinct(named, ids, listMost);
  return ids.map((id, place) => ({ id, short: short[place]!, long: long[place]! }));
}

/**
 * The clients' values, and then the fields that differ between the messages. Equal fields follow if they accompany a
 * client's value, because two values with the same timestamp may be the bug. Bulky fields would crowd those out.
 */
function tellingPaths(paths: readonly string[], all: readonly Fields[]): string[] {
  const values = paths.filter((path) => all.some((fields) => fields.get(path)?.hasClientValue));
  const parent = (path: string): string => path.slice(0, path.lastIndexOf('.'));
  const accompanies = (path: string): boolean => values.some((value) => parent(value) === parent(path));
  const differs = (path: string): boolean =>
    new Set(all.map((fields) => JSON.stringify(fields.get(path)?.value))).size > 1;
  const isBulky = (path: string): boolean => all.some((fields) => fields.get(path)?.text.endsWith('…'));
  const others = paths.filter((path) => differs(path) || accompanies(path));
  // A nested value and its neighbours are one record, whose order should be the same in every type of message.
  const record = others.filter((path) => parent(path) !== '' && accompanies(path));
  const ranked = [...record, ...others.filter(differs), ...others];
  return [...new Set([...values, ...ranked.filter((path) => !isBulky(path)), ...ranked])];
}

/** Looks into records, and into a batch of one. A list or a table by node, such as a vector clock, is one field. */
function fieldsIn(value: unknown, carried: Carried, path = '', name = '', depth = 0): [string, Field][] {
  const record: unknown = Array.isArray(value) && value.length === 1 ? value[0] : value;
  if (isObject(record) && depth < depthMost && (depth === 0 || Object.keys(record).some((key) => /\D/.test(key))))
    return Object.entries(record)
      .slice(0, fieldsMost)
      .flatMap(([key, item]) => fieldsIn(item, carried, `${path}.${key}`, key, depth + 1));
  const values = carried({ [name]: value });
  const whole = literal(value, fieldMost);
  const text = whole.endsWith('…') && values !== '' ? values : whole;
  return [[path, { name, value, text, hasClientValue: values !== '' }]];
}

const withName = ({ name, text, hasClientValue }: Field): string =>
  hasClientValue || name === '' ? text : `${inLine(name, briefMost)}: ${text}`;

/** Writes each message's fields. If the room has left two messages alike, it numbers the later one: `{"v1", …} (2)`. */
function distinct(messages: readonly (readonly string[])[], ids: readonly string[], most: number): string[] {
  const seen = new Map<string, number>();
  return messages.map((texts, place) => {
    const text = inBraces(texts, most);
    const key = `${ids[place]} ${text}`;
    const nth = (seen.get(key) ?? 0) + 1;
    seen.set(key, nth);
    return nth === 1 ? text : `${inBraces(texts, most - ` (${nth})`.length)} (${nth})`.trim();
  });
}

/** As many of `texts` as fit into `most` characters. */
function inBraces(texts: readonly string[], most: number): string {
  // A lone list or record has brackets of its own.
  if (texts.length === 1 && /^[[{]/.test(texts[0]!)) return clip(texts[0]!, most);
  for (let count = texts.length; count > 0; count--) {
    const inside = [...texts.slice(0, count), ...(count < texts.length ? ['…'] : [])].join(', ');
    if (inside.length + 2 <= most || count === 1) return `{${clip(inside, most - 2)}}`;
  }
  return '';
}
