'use client';
/** A checkbox that sends `on` or `off`, so that the server can tell an unticked box from a form that lacks it. */
import type { ReactNode } from 'react';
import { tickOf, type Fields } from './fields.ts';

interface TickProps {
  name: string;
  values: Fields;
  invalid?: boolean;
  /** The id of the element that describes it. */
  describedBy: string;
  className?: string;
  onChange(values: Fields): void;
  children: ReactNode;
}

export function Tick({ name, values, invalid, describedBy, className = '', onChange, children }: TickProps) {
  return (
    <label className={`course-tick ${className}`}>
      <input
        type="checkbox"
        checked={values[name] === 'on'}
        onChange={({ target }) => onChange({ [name]: tickOf(target.checked) })}
        aria-invalid={invalid || undefined}
        aria-describedby={describedBy}
      />
      <input type="hidden" name={name} value={values[name]} />
      {children}
    </label>
  );
}
