'use client';
/** Saves all ticks together. */
import { Plus } from 'lucide-react';
import { Tick } from '#app/(teach)/cohorts/_forms/tick.tsx';
import { counted } from '#contract/text/counted.ts';
import type { CohortIncidents } from '#server/cohorts/incident/choice.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalText } from '#ui/controls/refusal-text.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Held } from '#ui/signs/status.tsx';
import { ChoiceTable, type ChoiceRow } from './choice-table.tsx';
import { useTicks } from './use-ticks.ts';
import './choice-form.css';

type Row = Pick<ChoiceRow, 'ticked' | 'analysedBy'>;

/**
 * Warns of the analyses that would stop counting. The save's dialog misses those that have earned nothing yet. `saved`
 * and `shown` hold the same incidents in the same order. Null if there are none.
 */
export function lossWords(saved: readonly Row[], shown: readonly Row[], analysesFromElsewhere: number): string | null {
  const unticked = saved.filter(({ ticked }, index) => ticked && !shown[index]!.ticked);
  if (unticked.length === 0) return null;
  const here = unticked.reduce((sum, { analysedBy }) => sum + analysedBy, 0);
  const elsewhere = saved.every(({ ticked }) => ticked) ? analysesFromElsewhere : 0;
  const lost = [
    here > 0 && `${counted(here, 'analysis', 'analyses')} of the incidents that you unticked`,
    elsewhere > 0 && `${counted(elsewhere, 'analysis', 'analyses')} of other cohorts’ own incidents`,
  ].filter(Boolean);
  return lost.length === 0 ? null : `If you save, learners get no points for ${lost.join(' and ')}.`;
}

const personalHint = (analyses: number): string =>
  'The learner gives a title and a link. With or without points, you review the analysis against a general rubric.' +
  (analyses > 0 ? ` Your learners have submitted ${counted(analyses, 'such analysis', 'such analyses')}.` : '');

interface ChoiceFormProps {
  cohort: string;
  rows: readonly ChoiceRow[];
  personal: CohortIncidents['personal'];
  analysesFromElsewhere: number;
  readOnly: boolean;
}

export function ChoiceForm({ cohort, rows, personal, analysesFromElsewhere, readOnly }: ChoiceFormProps) {
  const { shown, personalTicked, dirty, saved, pending, refusal, previewDialog, tick, tickPersonal, save } = useTicks(
    cohort,
    rows,
    personal.ticked,
  );
  const own = shown.filter(({ report }) => report === null);
  const published = shown.filter(({ report }) => report !== null);
  const allPublished = published.every(({ ticked }) => ticked);
  const loss = lossWords(rows, shown, analysesFromElsewhere);
  return (
    <form className="max-w-[48rem]" onSubmit={save}>
      <fieldset disabled={readOnly} className="min-w-0">
        <div className="mt-6 flex items-center justify-between gap-4">
          <h2>Your own</h2>
          {!readOnly && (
            <Link className={buttonClass()} href={`/cohorts/${cohort}/incidents/new`}>
              <Plus {...smallIcon} /> Add an incident
            </Link>
          )}
        </div>
        {own.length > 0 ? (
          <ChoiceTable rows={own} onTick={tick} />
        ) : (
          <p className="mt-1 max-w-[68ch] text-13 text-ink-2">
            {readOnly ? 'None.' : 'Set an outage that your learners know. Only this cohort sees it.'}
          </p>
        )}
        <h2 className="mt-8 mb-2">Learners’ own</h2>
        <Tick checked={personalTicked} hint={personalHint(personal.analyses)} onChange={tickPersonal}>
          An outage of a learner’s own choice earns points
        </Tick>
        <div className="mt-8 flex items-center justify-between gap-4">
          <h2>Published</h2>
          {!readOnly && (
            <Button onClick={() => tick(published, !allPublished)}>{allPublished ? 'Untick all' : 'Tick all'}</Button>
          )}
        </div>
        <ChoiceTable rows={published} onTick={tick} />
      </fieldset>
      <div className="incidents-save">
        {!readOnly && (
          <Button type="submit" look="primary" size="big" aria-disabled={pending}>
            {pending ? 'Saving' : 'Save choice'}
          </Button>
        )}
        <p role="status" className="flex min-w-0 flex-1 flex-wrap items-center gap-x-2 text-13">
          <span className="text-ink-2">
            {shown.filter(({ ticked }) => ticked).length} of {shown.length} ticked{dirty && ', not saved yet'}.
          </span>{' '}
          {refusal !== null ? (
            <span className="text-shu">
              <RefusalText message={refusal} />
            </span>
          ) : (
            loss && <span className="text-ochre">{loss}</span>
          )}
          {saved && <Held small>Saved.</Held>}
        </p>
      </div>
      {previewDialog}
    </form>
  );
}
