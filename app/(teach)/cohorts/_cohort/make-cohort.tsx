'use client';
/** Creates a cohort, with the standard course or a copy of another cohort's. */
import { useId, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { FormAction } from '#contract/site/form-state.ts';
import { dayMs } from '#contract/time-units.ts';
import type { CopySource } from '#server/cohorts/cohort/copy-course.ts';
import { Field } from '#ui/controls/field.tsx';
import { Form } from '#ui/controls/form.tsx';
import { Select } from '#ui/controls/select.tsx';
import { useForm } from '#ui/controls/use-form.ts';

/** Only the browser knows its zone, so the server leaves the field empty. */
function fillInZone(field: HTMLInputElement | null): void {
  if (field) field.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
}

interface MakeCohortProps {
  action: FormAction;
  sources: readonly CopySource[];
  /** The id of the source, and the name, with which the form starts. */
  copy?: string;
  name?: string;
  hidden?: Record<string, string>;
}

export function MakeCohort({ action, sources, copy, name, hidden }: MakeCohortProps) {
  const id = useId();
  const form = useForm(action);
  const [chosen, setChosen] = useState(form.state.kind === 'refused' ? form.state.values['source'] : copy);
  const source = sources.find((one) => one.id === chosen);
  const act = source ? 'Copy for next term' : 'Create cohort';
  return (
    <Form id="new" form={form} act={act} look="primary" hidden={hidden} typed={['name']} className="max-w-[28rem]">
      <input type="hidden" name="timeZone" ref={fillInZone} />
      <Field
        label="New cohort name"
        name="name"
        required
        autoComplete="off"
        placeholder="Distributed systems, autumn"
        defaultValue={name}
      />
      {sources.length > 0 && (
        <div>
          <label htmlFor={id} className="field-label">
            Course
          </label>
          <Select id={id} name="source" defaultValue={source?.id} onChoose={setChosen} aria-describedby={`${id}-hint`}>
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
    </Form>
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
        <span suppressHydrationWarning>{notes.filter(Boolean).join(' ')}</span>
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
