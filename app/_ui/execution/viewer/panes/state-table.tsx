/**
 * Shows fields in rows and nodes in columns. Cells that changed, conflict or break the rule are marked by more than
 * colour.
 */
import type { StateCell, StatePart } from '#content/words/tables.ts';

/** `parts` share their columns. A single part has its title in the table head. */
export function StateTable({ parts }: { parts: readonly StatePart[] }) {
  const [{ title, columns }] = parts as [StatePart];
  const changed = columns.map((_, column) =>
    parts.some(({ rows }) => rows.some(({ cells }) => cells[column]?.changed)),
  );
  return (
    <table className={`inspector ${parts.length === 1 ? 'inspector-alone' : ''}`} translate="no">
      <thead>
        <tr>
          {parts.length === 1 ? <th scope="col">{title}</th> : <td />}
          {columns.map((column, index) => (
            <th key={index} scope="col" className={changed[index] ? 'changed' : undefined}>
              {column}
            </th>
          ))}
        </tr>
      </thead>
      {parts.map((part, place) => (
        <tbody key={place}>
          {parts.length > 1 && (
            <tr className="part">
              <th scope="rowgroup" colSpan={columns.length + 1}>
                {part.title}
              </th>
            </tr>
          )}
          {part.rows.map(({ name, cells }, row) => (
            <tr key={row}>
              <th scope="row">{name}</th>
              {cells.map((cell, column) => (
                <Cell key={column} {...cell} />
              ))}
            </tr>
          ))}
        </tbody>
      ))}
    </table>
  );
}

/** Texts up to this length stay on one line, such as `in_progress`. */
const shortMost = 11;

/** JSON may break between its members. */
const breakable = (text: string) =>
  text.split(/(?<=,)(?=")/).flatMap((part, index) => (index > 0 ? [<wbr key={index} />, part] : part));

function Cell({ text, changed, odd, broken }: StateCell) {
  const looks = [changed && 'changed', odd && 'odd', broken && 'broken'].filter(Boolean).join(' ');
  return (
    <td className={looks || undefined}>
      <span className={text.length <= shortMost ? 'short' : undefined}>{breakable(text)}</span>
      {changed && (
        <span className="sr-only" translate="yes">
          , changed
        </span>
      )}
      {odd && (
        <span className="sr-only" translate="yes">
          , inconsistent
        </span>
      )}
      {broken && (
        <span className="sr-only" translate="yes">
          , breaks the rule
        </span>
      )}
    </td>
  );
}
