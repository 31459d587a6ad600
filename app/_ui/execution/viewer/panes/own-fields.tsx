'use client';
/**
 * The program's own fields, with what the event changed. Each value leads to its last change. A folder's kata has no
 * table of its nodes' memory, so all their fields get one, and the acting node lists only those that it cannot hold.
 */
import { type KeyboardEvent, useId, useMemo, useState } from 'react';
import type { Unfolded } from '#content/words/columns.ts';
import { lanesOf } from '#content/words/lanes.ts';
import { groupName } from '#content/words/setting.ts';
import { type Compared, compareFields } from '#ui/execution/variables/compare.ts';
import { fieldColumns, fieldRows } from '#ui/execution/variables/side-by-side.ts';
import type { Path } from '#ui/execution/variables/values.ts';
import type { Narration } from '../stepping/narration.ts';
import { cellId, FieldTable } from './field-table.tsx';
import { type Choosing, idOf, OwnField } from './own-value.tsx';

interface OwnFieldsProps {
  narration: Narration;
  event: number;
  unfolded: Unfolded;
  /** Goes to the event `to`, which changed the chosen value. */
  onFollow(to: number): void;
}

export function OwnFields({ narration, event, unfolded, onFollow }: OwnFieldsProps) {
  const { trace, names, history } = narration;
  const { node } = trace.events[event]!;
  const { columns, rows } = useSideBySide(narration, event, unfolded);
  const id = useId();
  const reading = useMemo(() => history.at(event), [history, event]);
  const fields = useMemo(() => {
    if (reading.kind !== 'read') return [];
    // The contract's fields come last, because the tables below show them too.
    const rank = ({ path }: Compared): number => Number(history.isTabled(path[0]));
    const place = columns.findIndex(({ lane }) => lane === node);
    const isInTable = ({ path: [field] }: Compared): boolean => {
      const cells = rows.flatMap(({ path, cells }) => (path[0] === field ? [cells[place]] : []));
      return cells.length > 0 && cells.every((cell) => cell?.isWhole);
    };
    const all = compareFields(reading.fields, reading.before);
    return all.filter((field) => !isInTable(field)).sort((one, other) => rank(one) - rank(other));
  }, [history, reading, columns, rows, node]);
  const [focused, setFocused] = useState<string | null>(null);
  /** The event at which the chosen value had no earlier change. */
  const [deadEnd, setDeadEnd] = useState<number | null>(null);
  if (deadEnd !== null && deadEnd !== event) setDeadEnd(null);
  const hasTable = rows.length > 0;
  if (!hasTable && (reading.kind === 'none' || (reading.kind === 'read' && fields.length === 0))) return null;

  const cellIds = rows.flatMap((row) =>
    columns.flatMap((column, place) => (row.cells[place] ? cellId(row, column) : [])),
  );
  const ids = [...cellIds, ...fields.flatMap(idsIn)];
  const choosing: Choosing = {
    stop: ids.find((one) => one === focused) ?? ids[0],
    onFocus: setFocused,
    onChoose(path: Path, latest?: number) {
      const to = history.changeBefore(event, path, latest);
      if (to === null) setDeadEnd(event);
      else onFollow(to);
    },
  };
  const title = `${names.head(node)}’s own fields`;
  return (
    <section className="own-fields" aria-label={hasTable ? 'The nodes’ own fields' : title}>
      {!hasTable && <h3>{title}</h3>}
      {hasTable || reading.kind === 'read' ? (
        <>
          <div
            role="toolbar"
            aria-orientation="vertical"
            aria-label="Values"
            aria-describedby={`${id}-use`}
            onKeyDown={rove}
          >
            {hasTable && <FieldTable narration={narration} columns={columns} rows={rows} choosing={choosing} />}
            {hasTable && fields.length > 0 && <h3 className="own-more">{names.head(node)} in full</h3>}
            {fields.map((field) => (
              <OwnField key={field.path[0]} value={field} choosing={choosing} />
            ))}
          </div>
          {reading.kind === 'read' && !reading.isExact && (
            <p>The judge has no reading from just before this event, so it can’t tell what this one changed.</p>
          )}
          <p id={`${id}-use`} aria-live="polite">
            {deadEnd === null
              ? 'Choose a value to go to its last change.'
              : 'The judge saw no earlier change of that value.'}
          </p>
        </>
      ) : (
        <p>{reading.kind === 'down' ? 'The crash erased them.' : 'The judge didn’t read them at this event.'}</p>
      )}
    </section>
  );
}

/** The table's contents. They are empty unless the kata is a folder's. */
function useSideBySide({ trace, history }: Narration, event: number, unfolded: Unfolded) {
  const columnAt = useMemo(() => fieldColumns(trace, history), [trace, history]);
  return useMemo(() => {
    const isShown = (lane: number): boolean => lane === trace.events[event]!.node || (unfolded?.has(lane) ?? true);
    const groups = Map.groupBy(trace.clients ? lanesOf(trace).filter(isShown) : [], (lane) => groupName(trace, lane));
    const columns = [...groups.values()].flat().map((lane) => columnAt(event, lane));
    return { columns, rows: fieldRows(columns) };
  }, [trace, columnAt, event, unfolded]);
}

const idsIn = ({ path, content }: Compared): string[] => [
  idOf(path),
  ...(content.kind === 'entries' ? content.entries.flatMap(idsIn) : []),
];

/** The values share one tab stop. Left and right still step through the execution. */
function rove(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const next = buttons[buttons.findIndex((one) => one === event.target) + (event.key === 'ArrowUp' ? -1 : 1)];
  if (!next) return;
  event.preventDefault();
  next.focus();
}
