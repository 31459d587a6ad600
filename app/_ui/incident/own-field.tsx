/** One field of a cohort's or a learner's own incident, with its advice, its limit and its error. */
import { useId, type ChangeEvent } from 'react';
import { ownFieldLimits, type OwnFieldName } from '#content/course/own-incident-fields.ts';
import { figure } from '#content/katas/outage-postmortem/findings.ts';

interface OwnFieldProps {
  name: OwnFieldName;
  label: string;
  hint?: string;
  /** Makes it a text area. */
  rows?: number;
  value: string;
  error: string | null;
  onChange(value: string): void;
}

/** It has no `maxLength`, with which a browser would silently cut a pasted report short. */
export function OwnField({ name, label, hint, rows, value, error, onChange }: OwnFieldProps) {
  const id = useId();
  const limit = ownFieldLimits[name];
  const control = {
    id,
    name,
    value,
    dir: 'auto',
    autoComplete: 'off',
    'aria-invalid': error !== null || undefined,
    'aria-describedby': `${id}-note ${id}-length`,
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => onChange(target.value),
  };
  return (
    <div>
      <div className="field-label items-baseline">
        <label htmlFor={id}>{label}</label>
        <span id={`${id}-length`} className={`text-12 font-normal ${value.length > limit ? 'text-shu' : 'text-ink-3'}`}>
          {value === '' ? 'Up to' : `${figure.format(value.length)} of`} {figure.format(limit)} characters
        </span>
      </div>
      {rows === undefined ? (
        <input {...control} className="input" inputMode={name === 'url' ? 'url' : 'text'} />
      ) : (
        <textarea {...control} rows={rows} className="input resize-y py-2 font-serif text-16 leading-normal" />
      )}
      <p id={`${id}-note`} className={`hint ${error === null ? '' : 'text-shu'}`} aria-live="polite">
        {error ?? hint}
      </p>
    </div>
  );
}
