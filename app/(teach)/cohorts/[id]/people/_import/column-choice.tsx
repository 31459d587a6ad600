'use client';
/** Says which sheet and columns were read, and lets the instructor choose others. */
import { type ReactNode, useId } from 'react';
import { Select } from '#ui/controls/select.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import type { Details } from '#contract/roster/details.ts';
import {
  legacyEncodings,
  namePartsMax,
  type Choice,
  type Layout,
  type LegacyEncoding,
  type Reading,
} from '#contract/roster/row.ts';

export interface ChoiceProps {
  choice: Choice;
  onChoose: (choice: Choice) => void;
}

type Column = Layout['columns'][number];

export const headingOf = ({ at, heading }: Column): string => visibleText(heading) || `Column ${at + 1}`;

/** A column without a heading of its own is known by its first value. */
function labelOf(column: Column, all: readonly Column[]): string {
  const isKnown = column.heading !== '' && all.every((other) => other === column || other.heading !== column.heading);
  return isKnown || column.sample === '' ? headingOf(column) : `${headingOf(column)}: ${visibleText(column.sample)}`;
}

export function ColumnChoice({
  reading: { layout, sheets, guessed },
  choice,
  onChoose,
}: ChoiceProps & { reading: Reading }) {
  return (
    <div className="my-4 grid grid-cols-5 items-start gap-3 empty:hidden max-wide:grid-cols-2">
      {sheets && (
        <Field label="Sheet" className="col-span-2">
          {(id) => (
            <Select
              id={id}
              value={choice.sheet ?? sheets.taken}
              onChange={({ target }) => onChoose({ encoding: choice.encoding, sheet: Number(target.value) })}
            >
              {sheets.names.map((name, index) => (
                <option key={index} value={index}>
                  {visibleText(name)}
                </option>
              ))}
            </Select>
          )}
        </Field>
      )}
      {guessed && (
        <Field label="Characters look wrong? Read the file as" className="col-span-2">
          {(id) => (
            <Select
              id={id}
              value={choice.encoding ?? guessed}
              onChange={({ target }) => onChoose({ ...choice, encoding: target.value as LegacyEncoding })}
            >
              {Object.entries(legacyEncodings).map(([encoding, name]) => (
                <option key={encoding} value={encoding}>
                  {name}
                </option>
              ))}
            </Select>
          )}
        </Field>
      )}
      {layout && layout.taken.email !== null && <Columns layout={layout} choice={choice} onChoose={onChoose} />}
    </div>
  );
}

function Columns({ layout: { columns, taken, rivals }, choice, onChoose }: ChoiceProps & { layout: Layout }) {
  const { name, email, ...details } = { ...taken, ...choice };
  const options = columns.map((column) => (
    <option key={column.at} value={column.at}>
      {labelOf(column, columns)}
    </option>
  ));
  const columnIn = (value: string) => (value === '' ? null : Number(value));
  const choosePart = (index: number, at: number | null) =>
    onChoose({ ...choice, name: name.toSpliced(index, 1, ...(at === null ? [] : [at])) });
  // One select more than there are parts, so that a part can be added.
  const parts = [...name, null].slice(0, namePartsMax);
  const detail = (key: keyof Details, label: string) => (
    <Field label={label}>
      {(id) => (
        <Select
          id={id}
          value={details[key] ?? ''}
          onChange={({ target }) => onChoose({ ...choice, [key]: columnIn(target.value) })}
        >
          <option value="">No column</option>
          {options}
        </Select>
      )}
    </Field>
  );
  return (
    <>
      <Field label="Name from" className="col-start-1">
        {(id) =>
          parts.map((at, index) => (
            <Select
              key={index}
              {...(index === 0 ? { id } : { 'aria-label': `Part ${index + 1} of the name` })}
              value={at ?? ''}
              onChange={({ target }) => choosePart(index, columnIn(target.value))}
            >
              <option value="">{at === null && index > 0 ? 'Add a column' : 'No column'}</option>
              {options}
            </Select>
          ))
        }
      </Field>
      <Field label="Email from">
        {(id) => (
          <Select
            id={id}
            value={email ?? ''}
            onChange={({ target: { value } }) =>
              onChoose({ ...choice, email: value === 'each' ? value : Number(value) })
            }
          >
            {options}
            {rivals.length > 1 && <option value="each">{each}</option>}
          </Select>
        )}
      </Field>
      {email !== 'each' && detail('studentId', 'Student ID from')}
      {email !== 'each' && detail('username', 'Username from')}
      {email !== 'each' && detail('section', 'Section from')}
    </>
  );
}

export const each = 'Each address is a different person';

function Field({
  label,
  className = '',
  children,
}: {
  label: string;
  className?: string;
  children: (id: string) => ReactNode;
}) {
  const id = useId();
  return (
    <div className={`grid min-w-0 grid-cols-1 gap-1 ${className}`}>
      <label htmlFor={id} className="field-label mb-0!">
        {label}
      </label>
      {children(id)}
    </div>
  );
}
