'use client';
/** Rows that cannot be imported yet or that the instructor is editing, each with its number, fields and verdict. */
import { visibleText } from '#content/words/visible-text.ts';
import { nameFromAddress } from '#contract/roster/name-from-address.ts';
import { Button } from '#ui/controls/button.tsx';
import { Held } from '#ui/signs/status.tsx';
import { detailLabels, useShown, type Detail } from './row-table.tsx';
import type { Edit, Line } from './sheet.ts';

interface MendActions {
  details: readonly Detail[];
  onType: (row: number, edit: Edit) => void;
  onSkip: (lines: readonly Line[], skip: boolean) => void;
}

/** `wanted` is the number of a row that must be shown, however long the list is. */
export function MendList({
  lines,
  wanted,
  ...actions
}: MendActions & { lines: readonly Line[]; wanted: number | null }) {
  const [first, more] = useShown(lines, 30);
  const shown = [...first, ...lines.slice(first.length).filter(({ row }) => row.row === wanted)];
  const bad = lines.filter(({ outcome }) => outcome.kind === 'problem');
  return (
    <div className="mb-6">
      <ul aria-label="Rows to fix" className="border-b border-line">
        {shown.map((line) => (
          <MendLine key={line.row.row} line={line} {...actions} />
        ))}
      </ul>
      <p className="flex gap-2">
        {more}
        {bad.length > 3 && (
          <Button className="mt-2" onClick={() => actions.onSkip(bad, true)}>
            Skip all {bad.length}
          </Button>
        )}
      </p>
    </div>
  );
}

function MendLine({ line, details, onType, onSkip }: MendActions & { line: Line }) {
  const { row, outcome } = line;
  const skipped = outcome.kind === 'skipped';
  const toggle = skipped ? 'Include' : 'Skip';
  const note = `row-${row.row}-note`;
  const field = (which: keyof Edit, label: string, width: string) => ({
    className: `input min-h-9! min-w-0 text-13! max-wide:min-h-11! max-wide:text-16! ${width}`,
    value: row[which] ?? '',
    onChange: ({ target }: { target: HTMLInputElement }) => onType(row.row, { [which]: target.value }),
    placeholder: label,
    maxLength: 1000,
    spellCheck: false,
    autoComplete: 'off',
    'aria-label': `${label} in row ${row.row}`,
    'aria-invalid': (outcome.kind === 'problem' && outcome.problem.field === which) || undefined,
    'aria-describedby': note,
  });
  return (
    <li
      data-row={row.row}
      className="grid grid-cols-[1.75rem_minmax(0,1fr)_11rem_4.5rem] items-center gap-x-3 gap-y-2 border-t border-line py-2 max-wide:grid-cols-[1.5rem_minmax(0,1fr)_auto]"
    >
      <span className="num text-13 text-ink-3">
        <span className="sr-only">Row </span>
        {row.row}
      </span>
      <span className="flex gap-2 max-wide:col-span-2 max-wide:flex-wrap">
        <input
          {...field('name', 'Name', 'wide:flex-5')}
          {...(row.email.includes('@') && { placeholder: nameFromAddress(row.email) })}
        />
        <input {...field('email', 'Email', 'wide:flex-7')} inputMode="email" autoCapitalize="none" />
        {details.map((detail) => (
          <input key={detail} {...field(detail, detailLabels[detail], 'flex-3')} />
        ))}
      </span>
      <span id={note} className="text-13 wrap-anywhere max-wide:col-start-2">
        {skipped ? (
          <bdi className="text-ink-3">{row.aside ? `Set aside: ${visibleText(row.aside.reason)}` : 'Skipped'}</bdi>
        ) : outcome.kind === 'problem' ? (
          <span className="text-shu">{outcome.problem.message}</span>
        ) : (
          <Held small>Ready</Held>
        )}
      </span>
      <Button look="ghost" aria-label={`${toggle} row ${row.row}`} onClick={() => onSkip([line], !skipped)}>
        {toggle}
      </Button>
    </li>
  );
}
