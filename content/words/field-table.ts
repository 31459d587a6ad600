/** The default table of a trace: one row per event, and one column per field that the submission reported. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { cellOf, deedInShort, fieldsOf, headOf, messageOf } from './fields.ts';
import type { Scene } from './scene.ts';
import type { TableCell, TableColumn, TraceTable } from './trace-table.ts';

/** `laneHead` heads the column of lanes. */
export function fieldTable({ trace, names }: Scene, relates: boolean, laneHead = names.noun): TraceTable {
  const fields = fieldsOf(trace);
  const countsTicks = trace.events.every(({ at }, index) => at === index);
  return {
    layout: 'plain',
    columns: [
      { head: countsTicks ? 'Tick' : 'Time', kind: 'number', cites: true },
      { head: laneHead, headHidden: relates, kind: 'number' },
      { head: 'Event', kind: 'phrase' },
      // Relations take the place of the message numbers, which then join the events.
      relates ? { head: 'Relation', kind: 'relation' } : { head: 'Message', kind: 'number' },
      ...fields.map((field): TableColumn => ({ head: headOf(field), kind: 'value' })),
    ],
    rows: trace.events.map((event, index) => ({
      event: index,
      cells: [
        { text: String(event.at) },
        { text: relates ? names.abbreviated(event.node) : String(event.node) },
        { text: deedInShort(event, relates) },
        { text: messageOf(event) },
        ...fields.map((field) => fieldCell(event, field)),
      ],
    })),
  };
}

function fieldCell(event: TraceEvent, field: string): TableCell {
  const { text, judge } = cellOf(event, field);
  if (judge === undefined) return { text };
  return { text, versus: { kind: 'expected', spoken: ', the judge expected ', text: judge } };
}
