/** Finds the version that a program gives a value, and the messages that ask a node to keep it. */
import type { Json } from '../../kit.d.ts';
import { type Content, firstFound, holds, type Message, shown, type Timeline, type Value } from './timeline.ts';

export type Fields = Record<string, Json>;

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

/**
 * The numbers that travel beside a value, such as a counter and a tie-break. It leaves out the fields that all other
 * kinds of message have too, such as a request's id. Undefined if there are none.
 */
export function findVersion(timeline: Timeline, { body }: Content, value: Pick<Value, 'text'>): Fields | undefined {
  const holder = findHolder(body, value);
  if (!holder) return undefined;
  const others = holder.fields === body ? timeline.messages.filter((one) => !(holder.key in fieldsIn(one.body))) : [];
  const isAddress = (key: string): boolean => others.length > 0 && others.every((one) => key in fieldsIn(one.body));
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
export function findStores(timeline: Timeline, value: Value): Message[] {
  const all = timeline.messages.filter((message) => !message.question && holds(message, value));
  const versioned = all.filter((message) => findVersion(timeline, message, value));
  const lastType = (versioned.length > 0 ? versioned : all).findLast(({ from }) => from === value.request.node)?.type;
  return versioned.length > 0 ? versioned : all.filter(({ type }) => type === lastType);
}
