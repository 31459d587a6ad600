/** All nodes' own fields, side by side. A change shows by more than colour: a bar, and the former value struck out. */
import { Fragment } from 'react';
import { groupName } from '#content/words/setting.ts';
import type { FieldCell, FieldColumn, FieldRow } from '#ui/execution/variables/side-by-side.ts';
import type { Narration } from '../stepping/narration.ts';
import { type Choosing, idOf, Spoken } from './own-value.tsx';

interface FieldTableProps {
  narration: Narration;
  /** A group's nodes must be neighbours. */
  columns: readonly FieldColumn[];
  rows: readonly FieldRow[];
  choosing: Choosing;
}

/** With more columns, a head has room for only the node's id. */
const namedMost = 3;

export const cellId = ({ path }: FieldRow, { lane }: FieldColumn): string => `${lane} ${idOf(path)}`;

export function FieldTable({ narration: { trace, names }, columns, rows, choosing }: FieldTableProps) {
  const groups = [...Map.groupBy(columns, ({ lane }) => groupName(trace, lane))];
  const isNamed = columns.length <= namedMost;
  return (
    <div className="field-table scroll-sideways">
      <table className="inspector inspector-alone" aria-label="All nodes’ fields" translate="no">
        <thead>
          {trace.groups && (
            <tr className="field-groups">
              <td />
              {groups.map(([name, members]) => (
                <th key={name} scope="col" colSpan={members.length}>
                  <bdi>{name}</bdi>
                </th>
              ))}
            </tr>
          )}
          <tr>
            <th scope="col">{isNamed ? 'Memory' : 'Memory of node'}</th>
            {columns.map(({ lane, absence }) => (
              <th key={lane} scope="col">
                {isNamed ? names.head(lane) : names.short(lane)} {absence && <small>{absence}</small>}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={idOf(row.path)} data-differs={row.differs || undefined}>
              <th scope="row">
                <bdi>{breakable(row.name)}</bdi>
                {row.differs && <Spoken>, differs</Spoken>}
              </th>
              {columns.map((column, place) => {
                const cell = row.cells[place];
                const id = cellId(row, column);
                if (!cell) return <td key={id}>–</td>;
                return (
                  <td key={id} className={cell.changed ? 'changed' : undefined}>
                    <button
                      type="button"
                      tabIndex={id === choosing.stop ? 0 : -1}
                      onFocus={() => choosing.onFocus(id)}
                      onClick={() => choosing.onChoose(row.path, column.latest)}
                    >
                      <Value {...cell} />
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** A name may break before each of its members. */
const breakable = (name: string) =>
  name.split(/(?=[.[])/).map((part, place) => (
    <Fragment key={place}>
      {place > 0 && <wbr />}
      {part}
    </Fragment>
  ));

const Value = ({ text, isWhole, changed, was }: FieldCell) => (
  <>
    {was !== undefined && (
      <>
        <Spoken>was </Spoken>
        <del>
          <bdi>{was}</bdi>
        </del>{' '}
        <Spoken>, now </Spoken>
      </>
    )}
    <bdi className={isWhole ? undefined : 'own-type'}>{text}</bdi>
    {changed && was === undefined && <Spoken>, changed</Spoken>}
  </>
);
