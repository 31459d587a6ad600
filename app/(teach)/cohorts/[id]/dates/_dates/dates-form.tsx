'use client';
/** Saves the time zone and all dates together. After an error, the typed values stay. */
import { useActionState } from 'react';
import { idle, type FormState } from '../../../../../../contract/form-state.ts';
import { setDatesByForm } from '../../../../../_server/assignment/actions.ts';
import type { Plan } from '../../../../../_server/assignment/plan.ts';
import type { OddDate, ZoneClock } from '../../../../../_server/assignment/select-plan.ts';
import { Button } from '../../../../../_ui/button.tsx';
import { Held } from '../../../../../_ui/status.tsx';
import { useRefresh } from '../../../../../_ui/use-refresh.ts';
import { fieldsOf } from './fields.ts';
import { KataDates } from './kata-dates.tsx';
import { useEdits } from './use-edits.ts';
import { ZoneField } from './zone-field.tsx';

interface DatesFormProps {
  cohort: string;
  katas: readonly { slug: string; title: string }[];
  saved: Plan;
  odd: readonly OddDate[];
  clocks: readonly ZoneClock[];
}

export function DatesForm({ cohort, katas, saved, odd, clocks }: DatesFormProps) {
  const { refreshing, refreshNow } = useRefresh();
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await setDatesByForm(before, data);
    // Refresh even after an error, to show what others have saved meanwhile.
    refreshNow();
    return after;
  }, idle);
  const refused = state.kind === 'refused' ? state : null;
  const savedFields = fieldsOf(saved);
  const edits = useEdits(savedFields, refused?.values ?? {});
  const field = refused?.field as string | undefined;
  const busy = pending || refreshing;
  return (
    <form action={send} className="mt-6 max-w-[58rem]">
      <input type="hidden" name="cohort" value={cohort} />
      <input type="hidden" name="seen" value={JSON.stringify(saved)} />
      <ZoneField
        value={edits.values['zone']!}
        clocks={clocks}
        refused={field === 'zone'}
        onChange={(zone) => edits.change({ zone })}
      />
      <div className="dates-head" aria-hidden="true">
        <span>Kata</span>
        <span>Opens</span>
        <span>Due</span>
      </div>
      <ul>
        {katas.map((kata) => (
          <KataDates
            key={kata.slug}
            {...{ kata, edits, odd }}
            saved={savedFields}
            refused={field}
            today={clocks[0]!.wall}
          />
        ))}
      </ul>
      <div className="mt-5 flex flex-wrap items-center gap-x-4 gap-y-2">
        <Button type="submit" look="primary" size="big" aria-disabled={busy} className="max-wide:w-full">
          {pending ? 'Saving' : 'Save dates'}
        </Button>
        <p role="status" className="min-w-0 flex-1 text-13">
          {refused && <span className="text-shu">{refused.message}</span>}
          {state.kind === 'done' && !edits.dirty && <Held small>{state.message}</Held>}
          {state.kind !== 'refused' && edits.dirty && !busy && <span className="text-ink-3">Unsaved changes.</span>}
        </p>
      </div>
    </form>
  );
}
