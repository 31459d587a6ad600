'use client';
/** Creates a cohort, with the standard course, the twelve-week one or a copy of another cohort's. */
import { useId, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { FormAction } from '#contract/site/form-state.ts';
import { twelveWeeks } from '#contract/teaching/twelve-weeks.ts';
import type { CopySource } from '#server/cohorts/cohort/copy-course.ts';
import { Field } from '#ui/controls/field.tsx';
import { Form } from '#ui/controls/form.tsx';
import { Select } from '#ui/controls/select.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { copyHint, FirstDay, twelveWeeksHint, twelveWeeksWords } from '../_forms/first-day.tsx';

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
  const dates = source?.dates;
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
      <div>
        <label htmlFor={id} className="field-label">
          Course
        </label>
        <Select id={id} name="source" defaultValue={chosen} onChoose={setChosen} aria-describedby={`${id}-hint`}>
          <option value="">The standard course</option>
          <option value={twelveWeeks}>The twelve-week course</option>
          {sources.map((one) => (
            <option key={one.id} value={one.id}>
              A copy of {visibleText(one.name)}
            </option>
          ))}
        </Select>
        <p id={`${id}-hint`} className="hint">
          {source ? copyWords : chosen === twelveWeeks ? twelveWeeksWords : standardWords}
        </p>
      </div>
      {chosen === twelveWeeks && <FirstDay hintFor={twelveWeeksHint} />}
      {dates && <FirstDay key={chosen} suggested={dates.suggested} hintFor={(firstMs) => copyHint(firstMs, dates)} />}
    </Form>
  );
}

const standardWords = 'The required katas, at one point each and without dates.';
const copyWords =
  'A copy has the assignments, incidents and notes on rules, but no people or other dates. An exam’s own kata then closes again in the earlier cohort, with its verdicts.';
