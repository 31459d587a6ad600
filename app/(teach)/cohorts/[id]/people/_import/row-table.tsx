'use client';
/** Rows that need no fixing: those that will be imported and what that changes, or those set aside and why. */
import { useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { RowState } from '#contract/roster/compare.ts';
import type { Details } from '#contract/roster/details.ts';
import { nameFromAddress } from '#contract/roster/name-from-address.ts';
import { Button } from '#ui/controls/button.tsx';
import { LedgerHead, type Column } from '#ui/controls/ledger-head.tsx';
import type { Line } from './sheet.ts';

/** Which of a person's details the list has columns for. */
export type Detail = keyof Details;
export const detailLabels: Readonly<Record<Detail, string>> = {
  studentId: 'Student ID',
  username: 'Username',
  section: 'Section',
};

const words: Record<RowState, string> = {
  new: 'new',
  moved: 'new email',
  renamed: 'new name',
  updated: 'new details',
  invited: 'already invited',
  here: 'already in the cohort',
  left: 'left the cohort',
};

interface RowActions {
  details: readonly Detail[];
  onEdit: (row: number) => void;
  onSkip: (lines: readonly Line[], skip: boolean) => void;
}

/** Shows a long list a step at a time, because each keystroke renders every row that is shown. */
export function useShown<One>(all: readonly One[], atFirst: number) {
  const [count, setCount] = useState(atFirst);
  const left = all.length - count;
  const more = left > 0 && (
    <Button look="ghost" className="mt-2 -ml-3" onClick={() => setCount(count + step)}>
      {left > step ? `Show ${step} more of ${left}` : `Show ${left} more`}
    </Button>
  );
  return [all.slice(0, count), more] as const;
}

const step = 100;

export function RowTable({
  label,
  lines,
  status,
  ...actions
}: RowActions & { label: string; lines: readonly Line[]; status: string }) {
  const [shown, more] = useShown(lines, 15);
  return (
    <>
      <table aria-label={label} className="ledger table-fixed">
        <LedgerHead
          columns={[
            ['Row', 'num w-10 max-wide:w-9'],
            'Name',
            ['Email', 'max-wide:hidden'],
            ...actions.details.map((detail): Column => [detailLabels[detail], 'w-[10%] max-wide:hidden']),
            [status, 'w-[14%] max-wide:hidden'],
            [
              <span key="" className="sr-only">
                Actions
              </span>,
              'w-36 max-wide:w-32',
            ],
          ]}
        />
        <tbody>
          {shown.map((line) => (
            <Row key={line.row.row} line={line} {...actions} />
          ))}
        </tbody>
      </table>
      {more}
    </>
  );
}

function Row({ line, details, onEdit, onSkip }: RowActions & { line: Line }) {
  const { row, outcome } = line;
  const skipped = outcome.kind === 'skipped';
  const person = outcome.kind === 'ready' ? outcome.person : null;
  const name = row.name || person?.name || (row.email.includes('@') ? nameFromAddress(row.email) : '');
  const status = (
    <bdi>{outcome.kind === 'ready' ? words[outcome.state] : visibleText(row.aside?.reason ?? 'skipped')}</bdi>
  );
  const look = skipped ? 'text-ink-3' : 'text-ink-2';
  const toggle = skipped ? 'Include' : 'Skip';
  return (
    <tr>
      <td className="num text-ink-3">{row.row}</td>
      <th scope="row" className={`wrap-anywhere max-wide:py-2! ${skipped ? look : 'font-medium!'}`}>
        {name === '' ? (
          'No name'
        ) : (
          <bdi className={skipped && !row.aside ? 'line-through' : ''}>{visibleText(name)}</bdi>
        )}
        {outcome.kind === 'ready' && outcome.state === 'renamed' && (
          <span className="font-normal text-ink-3">
            , was <bdi>{visibleText(person!.name)}</bdi>
          </span>
        )}
        <span className={`block font-normal wide:hidden ${look}`}>
          <bdi className="block">{visibleText(row.email)}</bdi>
          <span className="text-ink-3">
            {details.map(
              (detail) =>
                row[detail] && (
                  <span key={detail}>
                    <bdi>{visibleText(row[detail])}</bdi> ·{' '}
                  </span>
                ),
            )}
            {status}
          </span>
        </span>
      </th>
      {(['email', ...details] as const).map((field) => (
        <td key={field} className={`truncate max-wide:hidden ${look}`} title={visibleText(row[field] ?? '')}>
          <bdi>{visibleText(row[field] ?? '')}</bdi>
        </td>
      ))}
      <td className={`wrap-anywhere max-wide:hidden ${skipped && row.aside ? '' : 'text-ink-3'}`}>{status}</td>
      <td className="pl-0!">
        <span className="flex justify-end">
          <Button look="ghost" aria-label={`Edit row ${row.row}`} onClick={() => onEdit(row.row)}>
            Edit
          </Button>
          <Button
            look="ghost"
            className="w-18"
            aria-label={`${toggle} row ${row.row}`}
            onClick={() => onSkip([line], !skipped)}
          >
            {toggle}
          </Button>
        </span>
      </td>
    </tr>
  );
}
