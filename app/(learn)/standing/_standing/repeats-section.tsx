/** The solved katas, in the order in which they are due for a repeat. */
import { isSolved } from '#content/standing/family-marks.ts';
import { repetitionOf } from '#content/standing/kata-repetition.ts';
import { wayInto } from '#content/standing/next-best-step.ts';
import type { PlannedKata } from '#content/standing/standing.ts';
import { counted } from '#contract/text/counted.ts';
import { dayMs } from '#contract/time-units.ts';
import type { Progress } from '#server/work/standing/progress.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';

interface Repeat {
  kata: PlannedKata;
  /** Zero or less once it is due. */
  dueInMs: number;
}

/** A fold holds the others, so that two dozen katas do not read as a list of debts. */
const shownMax = 5;

export function RepeatsSection({ progress }: { progress: Progress }) {
  const repeats = listRepeats(progress);
  return (
    <section aria-labelledby="repeats">
      <h2 id="repeats">What to repeat</h2>
      <p className="mt-1 text-13 text-ink-2">
        {repeats.length === 0
          ? 'Nothing yet. Once you solve a kata, this list says when to do it again so that it sticks.'
          : 'Do a solved kata again when it is due, and it sticks. The gaps grow as you keep passing.'}
      </p>
      {repeats.length > 0 && <RepeatRows repeats={repeats.slice(0, shownMax)} className="mt-4" />}
      {repeats.length > shownMax && (
        <Fold title={`${repeats.length - shownMax} more`}>
          <RepeatRows repeats={repeats.slice(shownMax)} />
        </Fold>
      )}
    </section>
  );
}

/** It leaves out own katas, because their course decides when to do them, and an exam may withhold their verdicts. */
const listRepeats = ({ read: { work }, studyPlan, at }: Progress): Repeat[] =>
  studyPlan.katas
    .filter(({ slug, own }) => !own && isSolved(work, slug))
    .flatMap((kata) => {
      const again = repetitionOf(work, kata, at);
      return again.kind === 'scheduled' ? { kata, dueInMs: again.dueAt - at.getTime() } : [];
    })
    .toSorted((one, other) => one.dueInMs - other.dueInMs);

const RepeatRows = ({ repeats, className = '' }: { repeats: readonly Repeat[]; className?: string }) => (
  <ol className={`progress-rows ${className}`}>
    {repeats.map((repeat) => (
      <RepeatRow key={repeat.kata.slug} {...repeat} />
    ))}
  </ol>
);

function RepeatRow({ kata, dueInMs }: Repeat) {
  const { act, href } = wayInto(kata, 'from-memory');
  return (
    <li>
      <p className="font-medium">{kata.title}</p>
      <p className="flex flex-wrap items-baseline justify-between gap-x-4 text-13 text-ink-3">
        {dueInMs > 0 ? (
          <span>Due in {counted(Math.ceil(dueInMs / dayMs), 'day')}</span>
        ) : (
          <b className="font-medium text-ochre">Due now</b>
        )}{' '}
        {kata.isLocked ? (
          <span>Closed for now</span>
        ) : (
          <Link href={href} className="py-0.5">
            {act}
            <span className="sr-only">: {kata.title}</span>
          </Link>
        )}
      </p>
    </li>
  );
}
