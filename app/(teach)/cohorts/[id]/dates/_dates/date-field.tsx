'use client';
/** Native date and time fields, with the weekday. */
import { useId } from 'react';
import type { KataDates } from '#content/course/plan.ts';
import { weekdayOf } from '#contract/text/wall-time.ts';
import type { Fields } from './fields.ts';

const roleNames: Record<keyof KataDates, string> = { opens: 'Opens', due: 'Due' };

interface DateFieldProps {
  kata: { slug: string; title: string };
  role: keyof KataDates;
  values: Fields;
  invalid: boolean;
  /** The id of the element that describes it. */
  describedBy: string;
  onChange(values: Fields): void;
}

export function DateField({ kata, role, values, invalid, describedBy, onChange }: DateFieldProps) {
  const id = useId();
  const day = `${role}-day:${kata.slug}`;
  const time = `${role}-time:${kata.slug}`;
  const name = role === 'due' && values[`exam:${kata.slug}`] === 'on' ? 'Closes' : roleNames[role];
  const given = values[day]!;
  const common = { 'aria-invalid': invalid || undefined, 'aria-describedby': describedBy };
  return (
    <div className="flex items-center gap-1.5">
      <label
        htmlFor={id}
        className="wide:sr-only max-wide:w-12 max-wide:flex-none max-wide:text-13 max-wide:text-ink-2"
      >
        <span className="sr-only">{kata.title}: </span>
        {name}
      </label>
      <input
        id={id}
        name={day}
        type="date"
        min="2000-01-01"
        max="2099-12-31"
        className="input date-day"
        value={given}
        onChange={({ target }) => onChange({ [day]: target.value })}
        {...common}
      />
      <input
        name={time}
        type="time"
        aria-label={`${kata.title}: ${name} at`}
        className={`input date-time ${given === '' ? 'text-ink-3' : ''}`}
        value={values[time]}
        onChange={({ target }) => onChange({ [time]: target.value })}
        {...common}
      />
      <span className="w-7 flex-none text-12 text-ink-3">{given && weekdayOf(given)}</span>
    </div>
  );
}
