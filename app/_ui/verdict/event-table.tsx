/** A trace as a table, one dense row per event: what happened, and what the submission said of itself after it. */
import type { Trace } from '../../../contract/trace.ts';
import { isElection } from '../story/kata.ts';
import type { Relation } from '../space-time/happened-before.ts';
import { laneInShort, laneNoun } from '../space-time/vocabulary.ts';
import { CallTable } from './call-table.tsx';
import { CauseNumber } from './cause-number.tsx';
import { causeNumber } from './citations.ts';
import { ElectionTable } from './election-table.tsx';
import { RelationSign, relationWords } from './relation-sign.tsx';
import { cellOf, deedInShort, fieldsOf, headOf, messageOf } from './trace-columns.ts';

export interface EventTableProps {
  trace: Trace;
  /** For screen readers: what the table is about. */
  caption: string;
  causes?: readonly number[];
  violatedAt?: number;
  /** Rows to mark, by index of their event. */
  marked?: ReadonlySet<number>;
  onPoint?: (index: number | null) => void;
  /** How each event stands to the one that is pointed at: in the column of the messages' numbers, which stand with the events then. */
  relations?: readonly (Relation | null)[];
}

/** Each kata's own columns, where it has any. */
export function EventTable(props: EventTableProps) {
  if (props.trace.lanes) return <CallTable {...props} />;
  return isElection(props.trace) ? <ElectionTable {...props} /> : <StateTable {...props} />;
}

function StateTable({ trace, caption, causes = [], violatedAt, marked, onPoint, relations }: EventTableProps) {
  const fields = fieldsOf(trace);
  return (
    <table className="ledger ledger-dense event-table" onPointerLeave={() => onPoint?.(null)}>
      <caption className="sr-only">{caption}</caption>
      <thead>
        <tr>
          <th scope="col" className="num">
            {trace.events.every(({ at }, index) => at === index) ? 'Tick' : 'Time'}
          </th>
          <th scope="col" className="num">
            <span className={relations && 'sr-only'}>{laneNoun(trace)}</span>
          </th>
          <th scope="col">Event</th>
          {relations ? (
            <th scope="col">Relation</th>
          ) : (
            <th scope="col" className="num">
              Message
            </th>
          )}
          {fields.map((field) => (
            <th key={field} scope="col" className="num">
              {headOf(field)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {trace.events.map((event, index) => (
          <tr
            key={index}
            data-event={index}
            aria-current={marked?.has(index) ? 'true' : undefined}
            onPointerEnter={() => onPoint?.(index)}
          >
            <th scope="row" className="num">
              <span className="mr-2 empty:hidden">
                <CauseNumber number={causeNumber(causes, index)} broken={index === violatedAt} />
              </span>
              {event.at}
            </th>
            <td className="num">{relations ? laneInShort(trace, event.node) : event.node}</td>
            <td className="whitespace-nowrap">{deedInShort(event, relations !== undefined)}</td>
            {relations ? (
              <RelationCell relation={relations[index] ?? null} />
            ) : (
              <td className="num">{messageOf(event)}</td>
            )}
            {fields.map((field) => {
              const { text, judge } = cellOf(event, field);
              return (
                <td key={field} className="num font-mono" translate="no">
                  {judge === undefined ? (
                    text
                  ) : (
                    <>
                      <span className="contradicted">{text}</span>
                      <span className="judge">
                        <span className="sr-only">, the judge expected </span>
                        {judge}
                      </span>
                    </>
                  )}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function RelationCell({ relation }: { relation: Relation | null }) {
  return (
    <td className="relation">
      {relation && (
        <>
          <RelationSign relation={relation} /> {relationWords[relation]}
        </>
      )}
    </td>
  );
}
