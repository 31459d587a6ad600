/** Draws the table that a kata's words make of a trace. */
import { Fragment, useMemo, type ReactNode } from 'react';
import { wordsOf } from '#content/find-words.ts';
import type { Unfolded } from '#content/words/columns.ts';
import type { TableCell, TableColumn, TraceTable } from '#content/words/tables.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { CauseNumber } from '../story/cause-number.tsx';
import { causeNumber } from '../story/citations.ts';
import { sceneOf } from '../story/scene.ts';

interface EventTableProps {
  trace: Trace;
  /** Names the table for screen readers. */
  caption: string;
  causes?: readonly number[];
  violatedAt?: number;
  /** The broken rule's id. */
  rule?: string;
  unfolded?: Unfolded;
  /** The rows to highlight, by event index. */
  marked?: ReadonlySet<number>;
  onPoint?: (index: number | null) => void;
}

const layoutClasses: Record<TraceTable['layout'], string> = {
  plain: 'ledger ledger-dense event-table',
  stacked: 'ledger ledger-dense event-table stacked-table',
  wrapping: 'ledger ledger-dense event-table wrapping-table',
};

const cellClasses: Record<NonNullable<TableColumn['kind']>, string | undefined> = {
  text: undefined,
  number: 'num',
  value: 'num font-mono',
  code: 'font-mono',
  phrase: 'whitespace-nowrap',
  fill: 'event-cell',
};

export function EventTable({ trace, caption, causes, violatedAt, rule, unfolded, marked, onPoint }: EventTableProps) {
  const { layout, columns, rows } = useMemo(
    () => wordsOf(trace).table(sceneOf(trace, { causes, rule, unfolded })),
    [trace, causes, rule, unfolded],
  );
  return (
    <table className={layoutClasses[layout]} onPointerLeave={() => onPoint?.(null)}>
      <caption className="sr-only">{caption}</caption>
      <thead>
        <tr>
          {columns.map((column, place) => (
            <Head key={place} {...column} />
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ event, cells }) => (
          <tr
            key={event}
            data-event={event}
            aria-current={marked?.has(event) ? 'true' : undefined}
            onPointerEnter={() => onPoint?.(event)}
          >
            {columns.map((column, place) => (
              <Cell
                key={place}
                column={column}
                cell={cells[place]!}
                headsRow={place === 0}
                cause={
                  column.cites && (
                    <CauseNumber number={causeNumber(causes ?? [], event)} broken={event === violatedAt} />
                  )
                }
              />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Head({ head, kind }: TableColumn) {
  const lines = head.split('\n').map((line, place) => (
    <Fragment key={place}>
      {place > 0 && <br />}
      {line}
    </Fragment>
  ));
  return (
    <th scope="col" className={kind === 'number' || kind === 'value' ? 'num' : undefined}>
      {lines}
    </th>
  );
}

interface CellProps {
  column: TableColumn;
  cell: TableCell;
  headsRow: boolean;
  /** The event's number in the sentence, if this column shows it. */
  cause: ReactNode;
}

function Cell({ column: { kind = 'text' }, cell, headsRow, cause }: CellProps) {
  const className = [cellClasses[kind], cell.strong && 'text-ai'].filter(Boolean).join(' ') || undefined;
  if (headsRow)
    return (
      <th scope="row" className={className}>
        {cause && <span className="mr-2 empty:hidden">{cause}</span>}
        <Value {...cell} />
      </th>
    );
  return (
    <td className={className} translate={kind === 'value' || kind === 'code' ? 'no' : undefined}>
      <Value {...cell} />
      {cause && <> {cause}</>}
      {cell.below && <span className="block text-ink-3">{cell.below}</span>}
    </td>
  );
}

function Value({ text, unit, versus }: TableCell) {
  return (
    <>
      {versus && text !== '' ? <span className="contradicted">{text}</span> : text}
      {unit && <span className="unit">{` ${unit}`}</span>}
      {versus && (
        <span className={versus.kind}>
          <span className="sr-only">{versus.spoken}</span>
          {versus.text}
        </span>
      )}
    </>
  );
}
