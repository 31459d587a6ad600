/** The solved katas, in the order in which they are due for a repeat. */
import { listRepeats, type Repeat } from '#content/standing/kata-repetition.ts';
import { repeatLink } from '#content/standing/next-step.ts';
import type { PlannedKata } from '#content/standing/standing.ts';
import { counted } from '#contract/text/counted.ts';
import { dayMs } from '#contract/time-units.ts';
import type { Progress } from '#server/work/standing/progress.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';

/** A fold holds the others, so that two dozen katas do not read as a list of debts. */
const shownMax = 5;

export function RepeatsSection({ progress }: { progress: Progress }) {
  // An own kata's course decides when to do it, and an exam may withhold its verdicts.
  const ours = progress.studyPlan.katas.filter(({ own }) => !own);
  const repeats = listRepeats(progress.read.work, ours, progress.at);
  const rows = repeats.map((repeat) => <RepeatRow key={repeat.kata.slug} progress={progress} {...repeat} />);
  return (
    <section aria-labelledby="repeats">
      <h2 id="repeats">What to repeat</h2>
      <p className="mt-1 text-13 text-ink-2">
        {repeats.length === 0
          ? 'Nothing yet. Once you solve a kata, this list says when to do it again so that it sticks.'
          : 'Do a solved kata again when it is due, and it sticks. The gaps grow as you keep passing.'}
      </p>
      {repeats.length > 0 && <ol className="progress-rows mt-4">{rows.slice(0, shownMax)}</ol>}
      {repeats.length > shownMax && (
        <Fold title={`${repeats.length - shownMax} more`}>
          <ol className="progress-rows">{rows.slice(shownMax)}</ol>
        </Fold>
      )}
    </section>
  );
}

function RepeatRow({ progress, kata, dueAt }: Repeat<PlannedKata> & { progress: Progress }) {
  const { act, href } = repeatLink(progress, kata);
  const dueInMs = dueAt - progress.at.getTime();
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
          <span>Closed by your course</span>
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
