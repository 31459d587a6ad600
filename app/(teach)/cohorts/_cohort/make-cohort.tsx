'use client';
/** Creates a cohort from a name. Its dates use this browser's time zone until someone chooses another. */
import { useActionState, useId } from 'react';
import { fieldLengthMax, idle } from '#contract/site/form-state.ts';
import { makeCohortByForm } from '#server/cohorts/cohort/actions.ts';
import { Button } from '#ui/controls/button.tsx';

/** Only the browser knows its zone, so the server leaves the field empty. */
function fillInZone(field: HTMLInputElement | null): void {
  if (field) field.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
}

export function MakeCohort() {
  const id = useId();
  const [state, send, pending] = useActionState(makeCohortByForm, idle);
  const refused = state.kind === 'refused' ? state : null;
  return (
    <form action={send} className="max-w-[28rem]">
      <label htmlFor={id} className="field-label">
        New cohort name
      </label>
      <div className="flex gap-2">
        <input type="hidden" name="timeZone" ref={fillInZone} />
        <input
          id={id}
          className="input"
          name="name"
          required
          maxLength={fieldLengthMax}
          autoComplete="off"
          placeholder="Distributed systems, autumn"
          defaultValue={refused?.values['name']}
          key={refused?.values['name']}
          aria-invalid={refused ? true : undefined}
          aria-describedby={refused ? `${id}-note` : undefined}
        />
        <Button type="submit" look="primary" size="big" aria-disabled={pending}>
          Create cohort
        </Button>
      </div>
      {refused && (
        <p id={`${id}-note`} role="alert" className="mt-1 text-12 text-shu">
          {refused.message}
        </p>
      )}
    </form>
  );
}
