/** The versions that a program gives its values, such as timestamps, and the facts about them. */
import { type Finding, finding } from '#grader/check/finding.ts';
import type { Json } from '../../kit.d.ts';
import {
  firstFound,
  holds,
  oncePerTimeline,
  shown,
  type Content,
  type Fact,
  type Message,
  type Timeline,
  type Value,
} from './timeline.ts';

type Fields = Record<string, Json>;

const fieldsIn = (json: Json): Fields => (typeof json === 'object' && json !== null ? (json as Fields) : {});

/** The object or list in `json` that has the value as a field, and that field's key. */
function findHolder(json: Json, value: Pick<Value, 'text'>): { fields: Fields; key: string } | undefined {
  const fields = fieldsIn(json);
  return firstFound(Object.entries(fields), ([key, field]) =>
    (typeof field === 'string' || field === null) && JSON.stringify(field) === value.text
      ? { fields, key }
      : findHolder(field, value),
  );
}

/** Each distinct list of keys that a message has. */
const findForms = oncePerTimeline((timeline: Timeline): string[][] => {
  const forms = timeline.messages.map(({ body }) => Object.keys(fieldsIn(body)));
  return [...new Map(forms.map((keys) => [JSON.stringify(keys), keys])).values()];
});

/**
 * The numbers that travel beside a value, such as a counter and a tie-break. It leaves out the fields that all other
 * kinds of message have too, such as a request's id. Undefined if there are none.
 */
export function findVersion(timeline: Timeline, { body }: Content, value: Pick<Value, 'text'>): Fields | undefined {
  const holder = findHolder(body, value);
  if (!holder) return undefined;
  const others = holder.fields === body ? findForms(timeline).filter((form) => !form.includes(holder.key)) : [];
  const isAddress = (key: string): boolean => others.length > 0 && others.every((form) => form.includes(key));
  const version = Object.entries(holder.fields).filter(([key, field]) => {
    const text = JSON.stringify(field);
    return /\d/.test(text) && timeline.valuesIn({ text }).length === 0 && !isAddress(key);
  });
  return version.length > 0 ? Object.fromEntries(version) : undefined;
}

/** `"v1" ({"counter":1})`. */
export function withVersion(timeline: Timeline, content: Content, value: Pick<Value, 'text'>): string {
  const version = findVersion(timeline, content, value);
  return version ? `${value.text} (${shown(version)})` : value.text;
}

/** The questions that ask a node to keep the value. If it travels with a version at all, those have one. */
export const findStores = oncePerTimeline((timeline: Timeline, value: Value): Message[] => {
  const all = timeline.messages.filter((message) => !message.question && holds(message, value));
  const versioned = all.filter((message) => findVersion(timeline, message, value));
  const lastType = (versioned.length > 0 ? versioned : all).findLast(({ from }) => from === value.request.node)?.type;
  return versioned.length > 0 ? versioned : all.filter(({ type }) => type === lastType);
});

/** A register's first value, which no request wrote. */
export const initial = { text: 'null', request: undefined };

interface Versioned {
  message: Message;
  value: Value | typeof initial;
  version: Fields;
}

/** A message and a later question, whose versions have the same fields, for which `isFound` holds. */
export function findVersions(
  timeline: Timeline,
  isFound: (first: Versioned, second: Versioned) => boolean,
): Finding | undefined {
  const all = [...Map.groupBy(timeline.messages, ({ text }) => text).values()].flatMap(([message]) => {
    const values = timeline.valuesIn(message!);
    return (values.length > 0 ? values : [initial]).flatMap((value) => {
      const version = findVersion(timeline, message!, value);
      return version ? { message: message!, value, version } : [];
    });
  });
  const sent = ({ message, value, version }: Versioned): Finding =>
    finding`${timeline.capitalised(message.from)} sent ${value.text} with ${shown(version)} ${timeline.at(message.sentIn)}.`;
  return firstFound(all.entries(), ([index, second]) => {
    if (second.message.question) return undefined;
    const keys = Object.keys(second.version).join();
    const first = all.slice(0, index).find((one) => Object.keys(one.version).join() === keys && isFound(one, second));
    return first && finding`${sent(first)} ${sent(second)}`;
  });
}

export const sameVersion: Fact = (timeline) =>
  findVersions(
    timeline,
    (first, second) =>
      first.value !== initial &&
      second.value !== initial &&
      first.value.request !== second.value.request &&
      JSON.stringify(first.version) === JSON.stringify(second.version),
  );

export const changedVersion: Fact = (timeline) =>
  findVersions(
    timeline,
    (first, second) =>
      first.value === second.value &&
      (first.value !== initial || raisesAnswer(first, second)) &&
      Object.keys(first.version).some((key) => {
        // A message may name its sender, beside the value.
        const isSender = [first, second].every(
          ({ message, version }) => timeline.name(message.from) === `node ${JSON.stringify(version[key])}`,
        );
        return !isSender && JSON.stringify(first.version[key]) !== JSON.stringify(second.version[key]);
      }),
  );

/**
 * Whether a node passed on an answer with a higher first number. Less proves nothing about a null: each node may give
 * the first value a version of its own, and a question may have a null in the value's place.
 */
function raisesAnswer(first: Versioned, second: Versioned): boolean {
  return first.message.question !== undefined && first.message.to === second.message.from && hasRisen(first, second);
}

/** Whether the second version's first number, which is usually its counter, is the higher. */
export function hasRisen(first: Versioned, second: Versioned): boolean {
  const [before, after] = [first, second].map(({ version }) =>
    Number(/-?\d+/.exec(JSON.stringify(Object.values(version)))),
  );
  return after! > before!;
}
