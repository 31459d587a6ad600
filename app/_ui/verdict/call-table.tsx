/** Kata 3's trace as a table: a row per call, when it took effect, who made it and what it was answered. */
import type { Trace } from '../../../contract/trace.ts';
import { type CallRow, callRowsOf } from '../story/calls.ts';
import { namesOf } from '../story/names.ts';
import { tellingOf } from '../story/telling.ts';
import { CauseNumber } from './cause-number.tsx';
import { causeNumber } from './citations.ts';
import type { EventTableProps } from './event-table.tsx';

export function CallTable({ trace, caption, causes = [], violatedAt, marked, onPoint }: EventTableProps) {
  return (
    <table className="ledger ledger-dense event-table call-table" onPointerLeave={() => onPoint?.(null)}>
      <caption className="sr-only">{caption}</caption>
      <thead>
        <tr>
          <th scope="col" className="num">
            ms
          </th>
          <th scope="col">From</th>
          <th scope="col">Call</th>
          <th scope="col">Result</th>
        </tr>
      </thead>
      <tbody>
        {rowsOf(trace, causes).map(({ event, at, from, call, answer }) => (
          <tr
            key={event}
            data-event={event}
            aria-current={marked?.has(event) ? 'true' : undefined}
            onPointerEnter={() => onPoint?.(event)}
          >
            <th scope="row" className="num">
              {Math.round(at * 10) / 10}
            </th>
            <td>{from}</td>
            <td>
              {call} <CauseNumber number={causeNumber(causes, event)} broken={event === violatedAt} />
            </td>
            <td className="font-mono" translate="no">
              {answer}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Every call, and what else the sentence cites, such as the answer that a request gave: no number is without its row. */
function rowsOf(trace: Trace, causes: readonly number[]): CallRow[] {
  const calls = callRowsOf(trace);
  const listed = new Set(calls.map(({ event }) => event));
  const names = namesOf(trace);
  const telling = tellingOf(trace, { causes });
  const others = [...new Set(causes)].flatMap((event) => {
    const cited = trace.events[event];
    if (!cited || listed.has(event)) return [];
    const { deed, outcome } = telling.event(event);
    return [{ event, at: cited.at, from: names.short(cited.node), call: deed, answer: outcome }];
  });
  return [...calls, ...others].sort((a, b) => a.event - b.event);
}
