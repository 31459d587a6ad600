'use client';
/** Says which sheet and columns were read, and lets the instructor choose others. */
import { type ComponentProps, type ReactNode, useId } from 'react';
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

export function ColumnChoice({ reading, choice, onChoose }: ChoiceProps & { reading: Reading }) {
  const { layout, sheets, guessed } = reading;
  return (
    <div className="my-4 grid grid-cols-5 items-start gap-3 empty:hidden max-wide:grid-cols-2">
      {sheets && (
        <Field
          label="Sheet"
          className="col-span-2"
          value={choice.sheet ?? sheets.taken}
          onChoose={(sheet) => onChoose({ encoding: choice.encoding, sheet: Number(sheet) })}
        >
          {sheets.names.map((name, index) => (
            <option key={index} value={index}>
              {visibleText(name)}
            </option>
          ))}
        </Field>
      )}
      {guessed && (
        <Field
          label="Characters look wrong? Read the file as"
          className="col-span-2"
          value={choice.encoding ?? guessed}
          onChoose={(encoding) => onChoose({ ...choice, encoding: encoding as LegacyEncoding })}
        >
          {Object.entries(legacyEncodings).map(([encoding, name]) => (
            <option key={encoding} value={encoding}>
              {name}
            </option>
          ))}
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
  const choosePart = (index: number) => (at: string) =>
    onChoose({ ...choice, name: name.toSpliced(index, 1, ...(at === '' ? [] : [Number(at)])) });
  // One select more than there are parts, so that a part can be added.
  const laterParts = [...name, null].slice(1, namePartsMax).map((at, index) => (
    <Select key={index} aria-label={`Part ${index + 2} of the name`} value={at ?? ''} onChoose={choosePart(index + 1)}>
      <option value="">{at === null ? 'Add a column' : 'No column'}</option>
      {options}
    </Select>
  ));
  const detail = (key: keyof Details, label: string) => (
    <Field
      label={label}
      value={details[key] ?? ''}
      onChoose={(at) => onChoose({ ...choice, [key]: at === '' ? null : Number(at) })}
    >
      <option value="">No column</option>
      {options}
    </Field>
  );
  return (
    <>
      <Field label="Name from" className="col-start-1" value={name[0] ?? ''} onChoose={choosePart(0)} more={laterParts}>
        <option value="">No column</option>
        {options}
      </Field>
      <Field
        label="Email from"
        value={email ?? ''}
        onChoose={(at) => onChoose({ ...choice, email: at === 'each' ? at : Number(at) })}
      >
        {options}
        {rivals.length > 1 && <option value="each">{each}</option>}
      </Field>
      {email !== 'each' && detail('studentId', 'Student ID from')}
      {email !== 'each' && detail('username', 'Username from')}
      {email !== 'each' && detail('section', 'Section from')}
    </>
  );
}

export const each = 'Each address is a different person';

type FieldProps = ComponentProps<typeof Select> & { label: string; more?: ReactNode };

/** A labelled select, with `more` below it. `className` places them in the grid. */
function Field({ label, className = '', more, ...select }: FieldProps) {
  const id = useId();
  return (
    <div className={`grid min-w-0 grid-cols-1 gap-1 ${className}`}>
      <label htmlFor={id} className="field-label mb-0!">
        {label}
      </label>
      <Select id={id} {...select} />
      {more}
    </div>
  );
}
