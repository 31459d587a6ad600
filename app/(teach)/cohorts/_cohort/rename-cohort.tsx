'use client';
import { useRouter } from 'next/navigation';
import { useActionState, useId } from 'react';
import { fieldLengthMax, type FormState, idle } from '#contract/site/form-state.ts';
import { renameCohortByForm } from '#server/cohorts/cohort/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Held } from '#ui/signs/status.tsx';

export function RenameCohort({ cohort, name }: { cohort: string; name: string }) {
  const id = useId();
  const router = useRouter();
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await renameCohortByForm(before, data);
    if (after.kind === 'done') router.refresh();
    return after;
  }, idle);
  const refused = state.kind === 'refused' ? state : null;
  const shown = refused?.values['name'] ?? name;
  return (
    <form action={send}>
      <input type="hidden" name="cohort" value={cohort} />
      <label htmlFor={id} className="field-label">
        Cohort name
      </label>
      <div className="flex gap-2">
        <input
          id={id}
          className="input"
          name="name"
          required
          maxLength={fieldLengthMax}
          autoComplete="off"
          defaultValue={shown}
          key={shown}
          aria-invalid={refused ? true : undefined}
          aria-describedby={`${id}-note`}
        />
        <Button type="submit" size="big" aria-disabled={pending}>
          Rename
        </Button>
      </div>
      <p id={`${id}-note`} role="status" className="mt-1 text-12">
        {refused && <span className="text-shu">{refused.message}</span>}
        {state.kind === 'done' && <Held small>{state.message}</Held>}
      </p>
    </form>
  );
}
