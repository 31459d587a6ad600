/** The viewer's tables of memory, disk and messages, each with a row per field. */
import { absence, type LaneState } from '#content/words/lanes.ts';
import { inLine, isObject, member, sameValue } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import { spelt, typeInLine } from '#content/words/spelling.ts';
import type { StateCell, StatePart } from '#content/words/tables.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';

/** Its columns are the nodes. */
export type Part = Omit<StatePart, 'columns'>;

/** A member of an event's `state`, and perhaps of its `ledger.disk`. */
export interface Field {
  key: string;
  /** The row's head. */
  name: string;
  text: (value: unknown) => string;
  isUnsaved: (event: TraceEvent) => boolean;
  /** The lanes whose value breaks a rule. */
  brokenOn?: readonly number[];
}

/** If a node has no memory to show, the first row says why. */
export const memoryPart = (states: readonly LaneState[], fields: readonly Field[]): Part => ({
  title: 'Memory',
  rows: fields.map(({ key, name, text, isUnsaved, brokenOn = [] }, row) => ({
    name,
    cells: states.map((state): StateCell => {
      if (state.kind !== 'up') return { text: row === 0 ? absence[state.kind] : '' };
      const { event, earlier, acted, lane } = state;
      return {
        text: text(event.state[key]),
        changed: acted && earlier !== undefined && !sameValue(event.state[key], earlier.state[key]),
        odd: isUnsaved(event),
        broken: brokenOn.includes(lane),
      };
    }),
  })),
});

export const diskPart = (states: readonly LaneState[], fields: readonly Field[]): Part => ({
  title: 'Disk',
  rows: fields.map((field) => ({
    name: field.name,
    cells: states.map((state): StateCell => {
      if (!('event' in state)) return { text: '' };
      const { kind, event, earlier, acted } = state;
      const text = saved(event, field);
      const changed = acted && earlier !== undefined && text !== saved(earlier, field);
      return { text, changed, odd: kind === 'up' && field.isUnsaved(event) };
    }),
  })),
});

const saved = ({ ledger }: TraceEvent, { key, text }: Field): string =>
  isObject(ledger?.disk) ? text(member(ledger.disk, key)) : 'empty';

/** No more columns fit side by side. */
const messagesMost = 3;
/** Enough for a broadcast and what caused it, but not for a flood. */
const shownMost = 12;

/** The fields of the messages that an event received and sent, with a column per message. */
export function messageParts({ trace, names }: Scene, index: number, text: Field['text']): StatePart[] {
  const { message, sent = [] } = trace.events[index] ?? {};
  const received = message ? [{ ...message, head: `from ${names.id(message.from)}` }] : [];
  const all = received.concat(sent.map((one) => ({ ...one, head: `to ${names.id(one.to)}` }))).slice(0, shownMost);
  const tables: (typeof all)[] = [];
  for (const one of all) {
    const last = tables.at(-1);
    if (last && last[0]!.type === one.type && last.length < messagesMost) last.push(one);
    else tables.push([one]);
  }
  return tables.map((alike) => {
    const { type = 'Message', body } = alike[0]!;
    // The database does not keep the fields' order.
    const keys = Object.keys(isObject(body) ? body : {}).toSorted();
    const rows = keys.map((key) => ({
      name: inLine(spelt(trace, key), 24),
      cells: alike.map((one) => ({ text: text(member(one.body, key)) })),
    }));
    return { title: typeInLine(trace, type, 24), columns: alike.map(({ head }) => head), rows };
  });
}
