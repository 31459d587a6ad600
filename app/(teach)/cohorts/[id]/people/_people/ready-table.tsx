'use client';
/** Who will be imported, and what that changes. */
import { useState } from 'react';
import { visibleText } from '../../../../../../content/words/visible-text.ts';
import type { RowState } from '../../../../../_server/roster/compare.ts';
import { nameFromAddress } from '../../../../../_server/roster/name-from-address.ts';
import { Button } from '../../../../../_ui/button.tsx';
import { LedgerHead } from '../../../../../_ui/ledger-head.tsx';
import type { Review } from './sheet.ts';

const shownAtFirst = 15;

const words: Record<RowState, string> = {
  new: 'new',
  moved: 'new email',
  renamed: 'new name',
  invited: 'already invited',
  here: 'already in the cohort',
  left: 'left the cohort',
};

export function ReadyTable({ states }: Pick<Review, 'states'>) {
  const [all, setAll] = useState(false);
  const shown = all ? states : states.slice(0, shownAtFirst);
  return (
    <>
      <table className="ledger ledger-dense table-fixed">
        <LedgerHead
          columns={[
            ['Row', 'num w-12 max-wide:w-9'],
            'Name',
            ['Email', 'max-wide:hidden'],
            ['Status', 'num w-44 max-wide:w-24'],
          ]}
        />
        <tbody>
          {shown.map(({ row: { row, name, email }, state, person }) => (
            <tr key={row}>
              <td className="num text-ink-3">{row}</td>
              <th scope="row" className="truncate font-medium!">
                <bdi>{visibleText(name || person?.name || nameFromAddress(email))}</bdi>
                {state === 'renamed' && (
                  <span className="font-normal text-ink-3">
                    , was <bdi>{visibleText(person!.name)}</bdi>
                  </span>
                )}
                <span className="block truncate font-normal text-ink-2 wide:hidden">
                  <bdi>{visibleText(email)}</bdi>
                </span>
              </th>
              <td className="truncate text-ink-2 max-wide:hidden">
                <bdi>{visibleText(email)}</bdi>
              </td>
              <td className="num whitespace-normal! text-ink-3">{words[state]}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {states.length > shown.length && (
        <Button look="ghost" className="mt-2 -ml-3" onClick={() => setAll(true)}>
          Show {states.length - shown.length} more
        </Button>
      )}
    </>
  );
}
