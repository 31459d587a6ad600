'use client';
/** The state after the current event: the node's own fields, tables, messages in flight, console output and code. */
import { Info } from 'lucide-react';
import { memo, useMemo } from 'react';
import type { Flight, StatePart } from '#content/words/tables.ts';
import type { Shown } from '#ui/execution/story/execution.ts';
import { stateReaderOf } from '#ui/execution/story/state.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import type { Narration } from '../stepping/narration.ts';
import type { Moves } from '../stepping/use-stepping.ts';
import type { ShownCode } from '../../variables/own-code.ts';
import { ActingCode } from './acting-code.tsx';
import { OwnFields } from './own-fields.tsx';
import { StateTable } from './state-table.tsx';

interface StatePaneProps {
  shown: Shown;
  narration: Narration;
  event: number;
  moves: Moves;
  /** The source that was judged. */
  code: ShownCode;
  /** A class sees neither a learner's fields nor their code. */
  isProjected: boolean;
}

export const StatePane = memo(function StatePane({
  shown,
  narration,
  event,
  moves,
  code,
  isProjected,
}: StatePaneProps) {
  const hasCode = useMemo(() => shown.trace.events.some(({ lines, variables }) => lines || variables?.length), [shown]);
  return (
    <>
      <div className="pane-body" tabIndex={0} role="region" aria-label="State tables">
        {!isProjected && (
          <OwnFields narration={narration} event={event} unfolded={shown.unfolded} onFollow={moves.reveal} />
        )}
        <KataState shown={shown} event={event} />
      </div>
      {hasCode && code.source !== '' && !isProjected && <ActingCode narration={narration} event={event} code={code} />}
    </>
  );
});

function KataState({ shown, event }: Pick<StatePaneProps, 'shown' | 'event'>) {
  const read = useMemo(() => stateReaderOf(shown.trace, shown), [shown]);
  const { parts, notes, flights, console } = useMemo(() => read(event), [read, event]);
  return (
    <>
      {tablesOf(parts).map((table, place) => (
        <StateTable key={place} parts={table} />
      ))}
      {notes.map((note) => (
        <p key={note} className="state-note">
          <Info {...smallIcon} />
          <span>{note}</span>
        </p>
      ))}
      <Flights flights={flights} />
      {console !== '' && (
        <>
          <h3 className="quiet-h">Console output for this event</h3>
          <pre className="console" translate="no">
            {console}
          </pre>
        </>
      )}
    </>
  );
}

function Flights({ flights }: { flights: readonly Flight[] }) {
  return (
    <>
      <h3 className="quiet-h">In flight</h3>
      {flights.length === 0 ? (
        <p className="text-12 text-ink-3">No messages.</p>
      ) : (
        <ul className="flights">
          {flights.map(({ what, contents, from, to, since }, index) => (
            <li key={index}>
              <span className="truncate font-mono" translate="no">
                {what}
              </span>
              <span>
                {from} <span aria-hidden="true">→</span>
                <span className="sr-only">to</span> {to}
              </span>
              <span className="num">{since}</span>
              {contents && (
                <span className="col-span-full font-mono wrap-anywhere text-ink-3" translate="no">
                  {contents}
                </span>
              )}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

/** More nodes than this do not fit side by side, so they become rows. */
const besideMost = 3;
/** The most fields that fit side by side in a transposed table. */
const fieldsMost = 4;

/** Parts with the same columns share a table. */
export function tablesOf(parts: readonly StatePart[]): StatePart[][] {
  const tables: StatePart[][] = [];
  for (const part of parts.map(turnedIfWide)) {
    const table = tables.at(-1);
    if (table?.[0]!.columns.join('\n') === part.columns.join('\n')) table.push(part);
    else tables.push([part]);
  }
  return tables;
}

function turnedIfWide(part: StatePart): StatePart {
  const { title, columns, rows } = part;
  if (columns.length <= besideMost || rows.length > fieldsMost) return part;
  return {
    title,
    columns: rows.map(({ name }) => name),
    rows: columns.map((name, column) => ({ name, cells: rows.map(({ cells }) => cells[column] ?? { text: '' }) })),
  };
}
