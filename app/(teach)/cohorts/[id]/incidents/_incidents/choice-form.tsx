'use client';
/** Saves all ticks together. */
import { Plus } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { startTransition, useState } from 'react';
import { counted } from '#contract/text/counted.ts';
import { chooseIncidents } from '#server/incident/actions.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalText } from '#ui/controls/refusal-text.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Held } from '#ui/signs/status.tsx';
import { ChoiceTable, type ChoiceRow } from './choice-table.tsx';
import { useSending } from './use-sending.ts';
import './choice-form.css';

type Row = Pick<ChoiceRow, 'ticked' | 'analysedBy'>;

/**
 * Warns, before a save, of the points that it would take away. `saved` and `shown` hold the same incidents in the same
 * order. Null if no analysis loses its points.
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

interface ChoiceFormProps {
  cohort: string;
  rows: readonly ChoiceRow[];
  analysesFromElsewhere: number;
}

export function ChoiceForm({ cohort, rows, analysesFromElsewhere }: ChoiceFormProps) {
  const { shown, dirty, saved, pending, refusal, tick, save } = useTicks(cohort, rows);
  const [own, published] = [shown.filter(({ edit }) => edit), shown.filter(({ edit }) => !edit)];
  const allPublished = published.every(({ ticked }) => ticked);
  const onTick = (slug: string, ticked: boolean) => tick([slug], ticked);
  const loss = lossWords(rows, shown, analysesFromElsewhere);
  return (
    <form
      className="max-w-[48rem]"
      onSubmit={(event) => {
        event.preventDefault();
        save();
      }}
    >
      <div className="mt-6 flex items-center justify-between gap-4">
        <h2>Your own</h2>
        <Link className={buttonClass()} href={`/cohorts/${cohort}/incidents/new`}>
          <Plus {...smallIcon} /> Add an incident
        </Link>
      </div>
      {own.length > 0 ? (
        <ChoiceTable rows={own} onTick={onTick} />
      ) : (
        <p className="mt-1 max-w-[68ch] text-13 text-ink-2">
          Set an outage that your learners know. Only this cohort sees it.
        </p>
      )}
      <div className="mt-8 flex items-center justify-between gap-4">
        <h2>Published</h2>
        <Button
          onClick={() =>
            tick(
              published.map(({ slug }) => slug),
              !allPublished,
            )
          }
        >
          {allPublished ? 'Untick all' : 'Tick all'}
        </Button>
      </div>
      <ChoiceTable rows={published} onTick={onTick} />
      <div className="incidents-save">
        <Button type="submit" look="primary" size="big" aria-disabled={pending}>
          {pending ? 'Saving' : 'Save choice'}
        </Button>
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
    </form>
  );
}

function useTicks(cohort: string, rows: readonly ChoiceRow[]) {
  const router = useRouter();
  const { pending, refusal, send, clear } = useSending();
  const [edits, setEdits] = useState<Readonly<Record<string, boolean>>>({});
  const [wasSaved, setWasSaved] = useState(false);
  const shown = rows.map((row) => ({ ...row, ticked: edits[row.slug] ?? row.ticked }));
  const changed = shown.filter(({ ticked }, index) => ticked !== rows[index]!.ticked);
  const nowTicked = (state: boolean) => changed.filter(({ ticked }) => ticked === state).map(({ slug }) => slug);
  const tick = (slugs: readonly string[], ticked: boolean) => {
    setEdits({ ...edits, ...Object.fromEntries(slugs.map((slug) => [slug, ticked])) });
    setWasSaved(false);
    clear();
  };
  const save = () =>
    send(async () => {
      const answer = await chooseIncidents({ cohort, tick: nowTicked(true), untick: nowTicked(false) });
      if (answer.kind === 'refused') return answer.message;
      // In one transition, so that the old ticks never show again.
      startTransition(() => {
        router.refresh();
        setEdits((latest) => (latest === edits ? {} : latest));
        setWasSaved(true);
      });
      return null;
    });
  const dirty = changed.length > 0;
  return { shown, dirty, saved: wasSaved && !dirty, pending, refusal, tick, save };
}
