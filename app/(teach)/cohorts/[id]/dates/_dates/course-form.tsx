'use client';
/** Saves the whole course at once. After an error, the typed values stay. */
import { useState } from 'react';
import { WindowDialog } from '#app/(teach)/cohorts/_windows/window-dialog.tsx';
import { faultsOf } from '#content/course/plan-faults.ts';
import { isSetExam, type Plan } from '#content/course/plan.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { OddDate, ZoneClock } from '#server/cohorts/assignment/select-plan.ts';
import { Button } from '#ui/controls/button.tsx';
import { ConfirmChanges } from '#ui/grade/confirm-changes.tsx';
import { Held } from '#ui/signs/status.tsx';
import { ExamLinks } from './exam-links.tsx';
import { fieldsOf, planOf } from './fields.ts';
import { KataTerms } from './kata-terms.tsx';
import { LanguagesField, type ListedLanguage } from './languages-field.tsx';
import type { ListedKata } from './listed-kata.ts';
import { SolutionsField } from './solutions-field.tsx';
import { useEdits } from './use-edits.ts';
import { useSaving } from './use-saving.ts';
import { ZoneField } from './zone-field.tsx';
import './course-form.css';

interface CourseFormProps {
  cohort: string;
  archived: boolean;
  katas: readonly ListedKata[];
  saved: Plan;
  languages: readonly ListedLanguage[];
  /** How many incidents are set. Null if every incident earns points. */
  incidents: number | null;
  odd: readonly OddDate[];
  clocks: readonly ZoneClock[];
}

export function CourseForm({ cohort, archived, katas, saved, languages, incidents, odd, clocks }: CourseFormProps) {
  const { state, preview, pending, busy, send, submit, confirm, decline } = useSaving();
  const refused = state.kind === 'refused' ? state : null;
  const savedFields = fieldsOf(saved);
  const edits = useEdits(savedFields, refused?.values ?? {});
  const plan = planOf(edits.values, katas);
  const faults = faultsOf(plan, katas);
  const field = refused?.field as string | undefined;
  const [windowsOf, setWindowsOf] = useState<string | null>(null);
  return (
    <>
      <form action={send} onSubmit={submit} className="mt-6 max-w-[78rem]">
        <input type="hidden" name="cohort" value={cohort} />
        <input type="hidden" name="seen" value={JSON.stringify(saved)} />
        <fieldset disabled={archived} className="min-w-0">
          <div className="grid gap-x-12 gap-y-5 wide:grid-cols-[minmax(0,24rem)_minmax(0,1fr)]">
            <ZoneField
              value={edits.values['zone']!}
              clocks={clocks}
              refused={field === 'zone'}
              onChange={(zone) => edits.change({ zone })}
            />
            <LanguagesField
              languages={languages}
              edits={edits}
              fault={faults.find((one) => one.field === 'languages')}
            />
            <SolutionsField edits={edits} />
          </div>
          <div className="course-head" aria-hidden="true">
            <span className="course-kata">Katas to set</span>
            <span className="pr-2 text-right">Points</span>
            <span>Partial credit</span>
            <span>Kind</span>
            <span>Opens</span>
            <span>{Object.values(plan.katas).some(isSetExam) ? 'Due, or an exam closes' : 'Due'}</span>
          </div>
          <ul aria-label="Katas to set" className="max-wide:mt-5 max-wide:border-t max-wide:border-line-strong">
            {katas.map((kata) => (
              <KataTerms
                key={kata.slug}
                kata={kata}
                edits={edits}
                odd={odd}
                saved={savedFields}
                faults={faults.filter((one) => one.kata === kata.slug)}
                refused={field}
                today={clocks[0]!.wall}
                examLinks={
                  !archived &&
                  isSetExam(saved.katas[kata.slug]!) && (
                    <ExamLinks cohort={cohort} kata={kata} onWindows={() => setWindowsOf(kata.slug)} />
                  )
                }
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
        </fieldset>
        <Total katas={plan.katas} fault={faults.find((one) => one.field === 'katas')?.message} />
        <div className="mt-4 flex flex-wrap items-center gap-x-4 gap-y-2">
          <Button
            type="submit"
            look="primary"
            size="big"
            disabled={archived}
            aria-disabled={busy}
            className="max-wide:w-full"
          >
            {pending ? 'Saving' : 'Save course'}
          </Button>
          <p role="status" className="min-w-0 flex-1 text-13">
            {refused && <span className="text-shu">{refused.message}</span>}
            {state.kind === 'done' && !edits.dirty && <Held small>{state.message}</Held>}
            {state.kind !== 'refused' && edits.dirty && !busy && <span className="text-ink-3">Unsaved changes.</span>}
          </p>
        </div>
        {preview && <ConfirmChanges preview={preview} pending={pending} onConfirm={confirm} onClose={decline} />}
      </form>
      {windowsOf && <WindowDialog cohort={cohort} kata={windowsOf} onClose={() => setWindowsOf(null)} />}
    </>
  );
}

function Total({ katas, fault }: Pick<Plan, 'katas'> & { fault: string | undefined }) {
  const set = Object.values(katas).filter(({ isSet }) => isSet);
  const total = set.reduce((sum, { points }) => sum + points, 0);
  return (
    <p className="course-total" role="status">
      <span className={fault ? 'text-shu' : 'text-ink-2'}>{fault ?? `${counted(set.length, 'kata')} set`}</span>{' '}
      <b className="num pr-2 text-right">{Number.isNaN(total) ? '—' : grouped(total)}</b>{' '}
      <span className="col-span-2 text-ink-2">{total === 1 ? 'point' : 'points'} in all</span>
    </p>
  );
}
