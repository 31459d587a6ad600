'use client';
/** Creates a cohort, with the standard course or a copy of another cohort's. */
import { type ReactNode, useActionState, useId, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { dayMs } from '#contract/time-units.ts';
import type { CopySource } from '#server/cohorts/cohort/copy-course.ts';
import { Button } from '#ui/controls/button.tsx';
import { Field } from '#ui/controls/field.tsx';
import { Select } from '#ui/controls/select.tsx';

/** Only the browser knows its zone, so the server leaves the field empty. */
function fillInZone(field: HTMLInputElement | null): void {
  if (field) field.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
}

interface MakeCohortProps {
  action: (state: FormState, data: FormData) => Promise<FormState>;
  sources: readonly CopySource[];
  /** The id of the source, and the name, with which the form starts. */
  copy?: string;
  name?: string;
  children?: ReactNode;
}

export function MakeCohort({ action, sources, copy, name, children }: MakeCohortProps) {
  const id = useId();
  const [state, send, pending] = useActionState(action, idle);
  const refused = state.kind === 'refused' ? state : null;
  const typed = refused?.values ?? {};
  const [chosen, setChosen] = useState(typed['source'] ?? copy);
  const source = sources.find((one) => one.id === chosen);
  return (
    <form id="new" action={send} className="grid max-w-[28rem] grid-cols-1 gap-4">
      <input type="hidden" name="timeZone" ref={fillInZone} />
      {children}
      <Field
        label="New cohort name"
        name="name"
        required
        autoComplete="off"
        placeholder="Distributed systems, autumn"
        defaultValue={typed['name'] ?? name}
        key={typed['name']}
        aria-invalid={refused?.field === 'name' || undefined}
        aria-describedby={refused ? `${id}-refusal` : undefined}
      />
      {sources.length > 0 && (
        <div>
          <label htmlFor={id} className="field-label">
            Course
          </label>
          <Select
            id={id}
            name="source"
            defaultValue={source?.id}
            key={typed['source']}
            onChoose={setChosen}
            aria-describedby={`${id}-hint`}
          >
            <option value="">The standard course</option>
            {sources.map((one) => (
              <option key={one.id} value={one.id}>
                A copy of {visibleText(one.name)}
              </option>
            ))}
          </Select>
          <p id={`${id}-hint`} className="hint">
            A copy has the assignments, incidents and notes on rules, but no people, other dates or room codes.
          </p>
        </div>
      )}
      {source?.dates && <FirstDay key={source.id} {...source.dates} />}
      {refused && (
        <p id={`${id}-refusal`} role="alert" className="text-12 text-shu">
          {refused.message}
        </p>
      )}
      <Button type="submit" look="primary" size="big" className="justify-self-start" aria-disabled={pending}>
        {source ? 'Copy for next term' : 'Create cohort'}
      </Button>
    </form>
  );
}

const fullDay = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeZone: 'UTC' });
const weekday = new Intl.DateTimeFormat('en-GB', { weekday: 'long', timeZone: 'UTC' });

function FirstDay({ suggested, days }: NonNullable<CopySource['dates']>) {
  const [day, setDay] = useState(suggested);
  // The field also takes years of five digits.
  const firstMs = day.length === 10 ? Date.parse(day) : NaN;
  const usual = weekday.format(Date.parse(suggested));
  const notes = [
    'All dates move with it, and keep their times.',
    !Number.isNaN(firstMs) && `The last is then ${fullDay.format(firstMs + days * dayMs)}.`,
    !Number.isNaN(firstMs) && weekday.format(firstMs) !== usual && `Choose a ${usual} to keep the weekdays.`,
  ];
  return (
    <Field
      label="First date"
      hint={
        // Browsers punctuate a date differently from the server.
        <span aria-live="polite" suppressHydrationWarning>
          {notes.filter(Boolean).join(' ')}
        </span>
      }
      type="date"
      name="firstDay"
      required
      min="2000-01-01"
      max="2099-12-31"
      value={day}
      onChange={({ target }) => setDay(target.value)}
    />
  );
}
