'use client';
/** An exam's duration, mode, hints and room code, below its kata's row. */
import { ChevronDown } from 'lucide-react';
import type { ChangeEvent, ReactNode } from 'react';
import { roomCodeLengthMax } from '#content/course/exam-fields.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import type { Fields } from './fields.ts';
import { Tick } from './tick.tsx';

interface ExamTermsProps {
  kata: { slug: string; title: string };
  values: Fields;
  /** The id of the element that describes them. */
  describedBy: string;
  isInvalid(field: string): boolean;
  onChange(values: Fields): void;
  children: ReactNode;
}

export function ExamTerms({
  kata: { slug, title },
  values,
  describedBy,
  isInvalid,
  onChange,
  children,
}: ExamTermsProps) {
  const mode = `mode:${slug}`;
  const hints = `hints:${slug}`;
  const textField = (name: string) => ({
    name,
    value: values[name],
    autoComplete: 'off',
    onChange: ({ target }: ChangeEvent<HTMLInputElement>) => onChange({ [name]: target.value }),
    'aria-invalid': isInvalid(name) || undefined,
    'aria-describedby': describedBy,
  });
  return (
    <div role="group" aria-label={`${title}: Exam`} className="course-exam">
      <label>
        Minutes
        <input className="input w-15 text-right" inputMode="numeric" maxLength={8} {...textField(`minutes:${slug}`)} />
      </label>
      <span className="select">
        <select
          name={mode}
          aria-label="Mode"
          aria-describedby={describedBy}
          value={values[mode]}
          onChange={({ target }) => onChange({ [mode]: target.value, [hints]: 'off' })}
        >
          <option value="timed">Timed</option>
          <option value="from-memory">From memory</option>
        </select>
        <ChevronDown {...smallIcon} />
      </span>
      <fieldset disabled={values[mode] !== 'timed'} className="disabled:opacity-50">
        <Tick name={hints} values={values} describedBy={describedBy} onChange={onChange}>
          Hints
        </Tick>
      </fieldset>
      <label>
        Room code (optional)
        <input className="input w-32" spellCheck={false} maxLength={roomCodeLengthMax} {...textField(`code:${slug}`)} />
      </label>
      {children}
    </div>
  );
}
