/** Leads from a cohort's page to each exam's room, most plainly while the exam is under way. */
import { titleOf } from '#content/course/grade.ts';
import { counted } from '#contract/text/counted.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import type { RoomSummary } from '#server/summaries/room/summaries.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { phaseOf, zoneClock } from './zone-clock.ts';

export function ExamLines({ cohort, exams, nowMs }: { cohort: string; exams: readonly RoomSummary[]; nowMs: number }) {
  if (exams.length === 0) return null;
  return (
    <ul aria-label="Exams" className="mb-5 grid gap-2">
      {exams.map((exam) => {
        const { kata, window, writing, waiting } = exam;
        const isUnderWay = writing > 0 || phaseOf(window, nowMs) === 'open';
        return (
          <li key={kata} className={`note items-center py-2 ${waiting > 0 ? 'note-ochre' : ''}`}>
            <p id={`exam-${kata}`} className="min-w-0 grow">
              <b>Exam: {titleOf(exam)}.</b> {windowWords(exam, nowMs)}
              {writing > 0 && ` ${counted(writing, 'learner is', 'learners are')} writing.`}
              {waiting > 0 && <b> {counted(waiting, 'is', 'are')} waiting to be admitted.</b>}
            </p>
            <Link
              href={roomAddress(cohort, kata)}
              aria-describedby={`exam-${kata}`}
              className={buttonClass({ look: isUnderWay ? 'primary' : 'plain' })}
            >
              Exam room
            </Link>
          </li>
        );
      })}
    </ul>
  );
}

function windowWords({ window, zone }: RoomSummary, nowMs: number): string {
  const clock = zoneClock(zone, nowMs);
  switch (phaseOf(window, nowMs)) {
    case 'upcoming':
      return `The next window is ${clock.window(window)}.`;
    case 'open':
      return `Open until ${clock.time(window.closesMs)}.`;
    case 'closed':
      return 'The window has closed, and the room has the results.';
  }
}
