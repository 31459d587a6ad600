/** The viewer's tables of memory and disk, with a row per field and a column per node. */
import { absence, type LaneState } from '#content/words/lanes.ts';
import { isObject, member, sameValue } from '#content/words/reading.ts';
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
