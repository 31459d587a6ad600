'use client';
/** Rows that cannot be imported yet, each with its number, the reason and fields to fix it. */
import { nameFromAddress } from '../../../../../_server/roster/name-from-address.ts';
import type { Problem } from '../../../../../_server/roster/problems.ts';
import { Button } from '../../../../../_ui/button.tsx';
import { Held } from '../../../../../_ui/status.tsx';
import type { MendRow } from './sheet.ts';

interface MendListProps {
  rows: readonly MendRow[];
  /** Each row's problem, or null. */
  problems: readonly (Problem | null)[];
  onChange: (rows: MendRow[]) => void;
}

export function MendList({ rows, problems, onChange }: MendListProps) {
  const bad = problems.filter((problem) => problem !== null).length;
  const change = (at: number, next: Partial<MendRow>) =>
    onChange(rows.map((row, index) => (index === at ? { ...row, ...next } : row)));
  return (
    <>
      <ul aria-label="Rows to fix" className="border-b border-line">
        {rows.map((row, index) => (
          <MendLine
            key={row.row}
            row={row}
            problem={problems[index] ?? null}
            onChange={(next) => change(index, next)}
          />
        ))}
      </ul>
      {bad > 3 && (
        <p className="mt-2">
          <Button
            onClick={() => onChange(rows.map((row, index) => (problems[index] ? { ...row, leftOut: true } : row)))}
          >
            Skip all {bad}
          </Button>
        </p>
      )}
    </>
  );
}

interface MendLineProps {
  row: MendRow;
  problem: Problem | null;
  onChange: (next: Partial<MendRow>) => void;
}

function MendLine({ row: { row, name, email, leftOut }, problem, onChange }: MendLineProps) {
  const note = `row-${row}-note`;
  const field = (which: Problem['field']) => ({
    className: 'input min-h-9! text-13! max-wide:col-span-2 max-wide:col-start-2 max-wide:min-h-11! max-wide:text-16!',
    disabled: leftOut,
    spellCheck: false,
    autoComplete: 'off',
    'aria-invalid': problem?.field === which || undefined,
    'aria-describedby': note,
  });
  return (
    <li
      data-row={row}
      className="grid grid-cols-[2.5rem_minmax(0,1fr)_minmax(0,1.4fr)_minmax(0,1fr)_6rem] items-center gap-3 border-t border-line py-2 max-wide:grid-cols-[1.5rem_minmax(0,1fr)_auto] max-wide:gap-2"
    >
      <span className="num text-13 text-ink-3">
        <span className="sr-only">Row </span>
        {row}
      </span>
      <input
        {...field('name')}
        aria-label={`Name in row ${row}`}
        placeholder={email.includes('@') ? nameFromAddress(email) : 'Name'}
        value={name}
        onChange={({ target }) => onChange({ name: target.value })}
      />
      <input
        {...field('email')}
        aria-label={`Email in row ${row}`}
        type="text"
        inputMode="email"
        autoCapitalize="none"
        value={email}
        onChange={({ target }) => onChange({ email: target.value })}
      />
      <span id={note} className="text-13 max-wide:col-start-2">
        {leftOut ? (
          <span className="text-ink-3">Skipped</span>
        ) : problem ? (
          <span className="text-shu">{problem.message}</span>
        ) : (
          <Held small>Ready</Held>
        )}
      </span>
      <Button
        look="ghost"
        aria-label={`${leftOut ? 'Include' : 'Skip'} row ${row}`}
        onClick={() => onChange({ leftOut: !leftOut })}
      >
        {leftOut ? 'Include' : 'Skip'}
      </Button>
    </li>
  );
}
