'use client';
/** The start page's note on the newest attempt: how it ended, or the way back into it. */
import { useRouter } from 'next/navigation';
import { quotedLabel } from '#app/(learn)/_course/grade-words.ts';
import { openPointsOf } from '#app/(learn)/_course/open-points.ts';
import { offersSolutions, type Kata } from '#content/kata-definition/kata.ts';
import { attemptName, needsClock } from '#ui/attempt/mode-words.ts';
import { ChoicesLink } from '#ui/attempt/start/ways-to-start.tsx';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { BackToCourse } from './exam/back-to-course.tsx';
import { endSentence, passedSentence } from './props/result.ts';
import type { WorkbenchProps } from './props/workbench-props.ts';

const OtherSolutions = ({ kata }: { kata: Kata }) =>
  offersSolutions(kata) && <Link href={`/katas/${kata.slug}/passed#solutions`}>See other solutions</Link>;

export const OpenPractice = ({ page: { kata, attempts } }: { page: WorkbenchProps }) => (
  <p className="mt-2 text-ink-2">
    Your practice is open. <Link href={`/katas/${kata.slug}`}>Go back to your code</Link>, or{' '}
    <ChoicesLink>choose another mode</ChoicesLink>.{' '}
    {attempts.some(({ passed }) => passed !== null) && <OtherSolutions kata={kata} />}
  </p>
);

export function LastExam({ page: { kata, attempts, onward, trial, grades } }: { page: WorkbenchProps }) {
  const { id, state, draftSubmitted, submissions, examKind, passed } = attempts[0]!;
  const grade = grades.find(({ exam }) => exam?.sat?.attempt === id);
  const end = state.kind === 'ended' ? state.end : 'open';
  return (
    <p className="note mt-4 block wrap-anywhere" data-last={end}>
      <b>
        {examKind === 'trial'
          ? 'Your trial is over, and has no grade.'
          : `Your exam${grade ? quotedLabel(grade) : ''} is over, and the site is open again.`}
      </b>{' '}
      {end === 'expired' &&
        `Time ran out${draftSubmitted ? ', and the last version that arrived in time was submitted' : ''}. `}
      {submissions === 0 && 'No code was submitted. '}
      {end === 'expired' &&
        !passed &&
        !trial &&
        'If an outage cost you time, tell your instructor, who can reopen the exam with your work. '}
      {trial ? (
        <BackToCourse cohortId={trial.cohort.id} />
      ) : (
        // An exam without a pass may yet be reopened.
        passed && onward?.solutions && <OtherSolutions kata={kata} />
      )}
    </p>
  );
}

/** `onOvertime` continues an expired attempt. It is null if there is none. */
export function LastAttempt({ page, onOvertime }: { page: WorkbenchProps; onOvertime: (() => void) | null }) {
  const { kata, attempts, onward } = page;
  const router = useRouter();
  const [last] = attempts;
  if (last === undefined) return null;
  return (
    <div className="note mt-4 flex-wrap items-center" data-last={last.state.kind === 'ended' ? last.state.end : 'open'}>
      <span className="grow basis-64">
        <b>{attemptName(last)}.</b> {endSentence(last)} {passedSentence(last, attempts)} {onward?.shortfall}{' '}
        {onward?.solutions && <OtherSolutions kata={kata} />}
      </span>
      {onOvertime && (
        // Before the scripts load, the form asks for the same through the address.
        <form
          onSubmit={(event) => {
            event.preventDefault();
            onOvertime();
            if (page.about) router.replace('?start=overtime');
          }}
        >
          <input type="hidden" name="start" value="overtime" />
          <Button type="submit">Continue in overtime{needsClock(openPointsOf(page.grades)) && ' (no points)'}</Button>
        </form>
      )}
    </div>
  );
}
