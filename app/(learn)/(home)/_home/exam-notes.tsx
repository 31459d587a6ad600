/** Names the exams that are close at hand above everything else, and keeps the page up to date with them. */
import { AfterExam } from '#app/(learn)/_course/after-exam.tsx';
import { examAddress } from '#app/(learn)/_course/exam-address.ts';
import { ExamLine } from '#app/(learn)/_course/exam-line.tsx';
import { TurnPage } from '#app/(learn)/_course/turn-page.tsx';
import { WatchDue } from '#app/(learn)/_course/watch-due.tsx';
import { titleOf } from '#content/course/grade.ts';
import { dayMs } from '#contract/time-units.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Link } from '#ui/controls/link.tsx';
import type { Home } from './load-home.ts';
import type { Examined } from './next/next-step.ts';

/** From a week before its window until a day after. Its kata's row names it at all times. */
const isAtHand = ({ stake: { readMs }, exam }: Examined): boolean =>
  readMs > exam.opens.atMs - 7 * dayMs && readMs < (exam.sat?.endedMs ?? exam.closes.atMs) + dayMs;

export function ExamNotes({ home: { exams, course, next } }: { home: Home }) {
  const noted = exams.filter(isAtHand).filter(({ stake }) => next.kind !== 'exam' || stake !== next.stake);
  return (
    <>
      {exams.length > 0 && <KeepFresh />}
      <WatchDue mark={course.dueMark} />
      {course.turn && <TurnPage {...course.turn} />}
      <AfterExam stakes={exams.map(({ stake }) => stake)} />
      {noted.length > 0 && (
        <section aria-label="Exams" className="mt-4 grid grid-cols-1 gap-2">
          {noted.map(({ stake, exam }) => (
            <p key={`${stake.cohortId} ${stake.kata}`} className="note block text-14">
              <Link href={examAddress(stake.kata, stake.cohortId)}>{titleOf(stake)}</Link> ·{' '}
              <ExamLine stake={stake} exam={exam} />
              {exam.state === 'upcoming' && ' This page will lead to the start when it opens.'}
            </p>
          ))}
        </section>
      )}
    </>
  );
}
