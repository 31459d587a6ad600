'use client';
/**
 * Groups rows by day in the reader's time zone. The server cannot know that zone, so until hydration the days are UTC
 * and have no times.
 */
import type { ReactNode } from 'react';
import { useAwake } from '../browser/use-awake.ts';
import { LedgerHead } from '../controls/ledger-head.tsx';
import { byDay, timeOfDay } from './days.ts';
import './day-table.css';

interface DayRow {
  id: string;
  /** Milliseconds since 1970. */
  at: number;
  /** All cells but the last, which is the time. */
  cells: ReactNode;
}

interface DayTableProps {
  caption: string;
  /** Column headings. The table adds the one for the time. */
  heads: readonly { name: string; figures: boolean }[];
  rows: readonly DayRow[];
  /** When the page was rendered, in ms since 1970. */
  now: number;
}

export function DayTable({ caption, heads, rows, now }: DayTableProps) {
  const awake = useAwake();
  return (
    <table className="ledger history">
      <caption className="sr-only">{caption}</caption>
      <LedgerHead
        columns={[...heads.map(({ name, figures }) => (figures ? ([name, 'num'] as const) : name)), ['When', 'num']]}
      />
      {byDay(rows, now, awake ? undefined : 'UTC').map(({ name, things }) => (
        <tbody key={things[0]!.id}>
          <tr className="history-day">
            <th scope="rowgroup" colSpan={heads.length + 1}>
              <h2>{name}</h2>
            </th>
          </tr>
          {things.map(({ id, at, cells }) => (
            <tr key={id} data-entry={id}>
              {cells}
              <td className="num text-ink-3">
                <time
                  dateTime={new Date(at).toISOString()}
                  data-utc={awake ? undefined : `${timeOfDay(at, 'UTC')} UTC`}
                >
                  {awake ? timeOfDay(at) : '\u2007'.repeat(5)}
                </time>
              </td>
            </tr>
          ))}
        </tbody>
      ))}
    </table>
  );
}
