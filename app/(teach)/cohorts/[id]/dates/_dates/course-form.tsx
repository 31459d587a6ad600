'use client';
/** Saves the whole course at once. After an error, the typed values stay. */
import { startTransition, useActionState, type SubmitEvent } from 'react';
import { faultsOf, type PlannedKata } from '#content/course/plan-faults.ts';
import type { Plan } from '#content/course/plan.ts';
import { idle, type FormState } from '#contract/site/form-state.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { setDatesByForm } from '#server/assignment/actions.ts';
import type { OddDate, ZoneClock } from '#server/assignment/select-plan.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Held } from '#ui/signs/status.tsx';
import { fieldsOf, planOf } from './fields.ts';
import { KataTerms } from './kata-terms.tsx';
import { LanguagesField, type ListedLanguage } from './languages-field.tsx';
import { useEdits } from './use-edits.ts';
import { ZoneField } from './zone-field.tsx';
import './course-form.css';

interface CourseFormProps {
  cohort: string;
  katas: readonly PlannedKata[];
  saved: Plan;
  languages: readonly ListedLanguage[];
  /** How many incidents are set. Null if every incident earns points. */
  incidents: number | null;
  odd: readonly OddDate[];
  clocks: readonly ZoneClock[];
}

export function CourseForm({ cohort, katas, saved, languages, incidents, odd, clocks }: CourseFormProps) {
  const { refreshing, refreshNow } = useRefresh();
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await setDatesByForm(before, data);
    // Refresh even after an error, to show what others have saved meanwhile.
    refreshNow();
    return after;
  }, idle);
  // After its own action React resets a form, which would show every checkbox as it first was.
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    startTransition(() => send(data));
  };
  const refused = state.kind === 'refused' ? state : null;
  const savedFields = fieldsOf(saved);
  const edits = useEdits(savedFields, refused?.values ?? {});
  const plan = planOf(edits.values, katas);
  const faults = faultsOf(plan, katas);
  const field = refused?.field as string | undefined;
  const busy = pending || refreshing;
  return (
    <form action={send} onSubmit={submit} className="mt-6 max-w-[70rem]">
      <input type="hidden" name="cohort" value={cohort} />
      <input type="hidden" name="seen" value={JSON.stringify(saved)} />
      <div className="grid gap-x-12 gap-y-5 wide:grid-cols-[minmax(0,24rem)_minmax(0,1fr)]">
        <ZoneField
          value={edits.values['zone']!}
          clocks={clocks}
          refused={field === 'zone'}
          onChange={(zone) => edits.change({ zone })}
        />
        <LanguagesField languages={languages} edits={edits} fault={faults.find((one) => one.field === 'languages')} />
      </div>
      <div className="course-head" aria-hidden="true">
        <span className="course-kata">Katas to set</span>
        <span className="pr-2 text-right">Points</span>
        <span>Opens</span>
        <span>Due</span>
        <span className="col-span-2">Locked until it opens</span>
      </div>
      <ul aria-label="Katas to set" className="max-wide:mt-5 max-wide:border-t max-wide:border-line-strong">
        {katas.map((kata) => (
          <KataTerms
            key={kata.slug}
            {...{ kata, edits, odd }}
            saved={savedFields}
            faults={faults.filter((one) => one.kata === kata.slug)}
            refused={field}
            today={clocks[0]!.wall}
          >
            {kata.languages.length === 0 && (
              // Not a `Link`: only a full navigation asks before it drops unsaved changes.
              <a href={`/cohorts/${cohort}/incidents`} className="ml-6 text-12">
                {incidents === null ? 'All incidents' : counted(incidents, 'incident')} set
              </a>
            )}
          </KataTerms>
        ))}
      </ul>
      <Total katas={plan.katas} fault={faults.find((one) => one.field === 'katas')?.message} />
      <div className="mt-4 flex flex-wrap items-center gap-x-4 gap-y-2">
        <Button type="submit" look="primary" size="big" aria-disabled={busy} className="max-wide:w-full">
          {pending ? 'Saving' : 'Save course'}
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

function Total({ katas, fault }: Pick<Plan, 'katas'> & { fault: string | undefined }) {
  const set = Object.values(katas).filter(({ isSet }) => isSet);
  const total = set.reduce((sum, { points }) => sum + points, 0);
  return (
    <p className="course-total" role="status">
      <span className={fault ? 'text-shu' : 'text-ink-2'}>{fault ?? `${counted(set.length, 'kata')} set`}</span>{' '}
      <b className="num pr-2 text-right">{Number.isNaN(total) ? '—' : grouped(total)}</b>{' '}
      <span className="text-ink-2">{total === 1 ? 'point' : 'points'} in all</span>
    </p>
  );
}
