/** The header row of a table with the class `ledger`. */
import type { ReactNode } from 'react';

/** A heading alone, or with its cell's classes: `num` aligns a column of figures to the right. */
export type Column = string | readonly [heading: ReactNode, className?: string];

export function LedgerHead({ columns, className }: { columns: readonly Column[]; className?: string }) {
  return (
    <thead className={className}>
      <tr>
        {columns.map((column, index) => {
          const [heading, look] = typeof column === 'string' ? [column] : column;
          return (
            <th key={index} scope="col" className={look}>
              {heading}
            </th>
          );
        })}
      </tr>
    </thead>
  );
}
