/** Leads from a cohort's page to the rooms of the exams that are under way, and to the next one's. */
import { saysExam } from '#content/course/exam-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import type { RoomSummary } from '#server/summaries/room/select-room.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { phaseOf, zoneClock } from './zone-clock.ts';

export function ExamLines({ cohort, exams, nowMs }: { cohort: string; exams: readonly RoomSummary[]; nowMs: number }) {
  const isUnderWay = ({ writing, window }: RoomSummary): boolean => writing > 0 || phaseOf(window, nowMs) === 'open';
  const [next] = exams
    .filter(({ window }) => phaseOf(window, nowMs) === 'upcoming')
    .toSorted((one, other) => one.window.opensMs - other.window.opensMs);
  const shown = exams.filter((exam) => isUnderWay(exam) || exam === next);
  if (shown.length === 0) return null;
  return (
    <ul aria-label="Exams" className="mb-5 grid gap-2">
      {shown.map((exam) => {
        const { assignment, title, writing, waiting } = exam;
        return (
          <li key={assignment} className={`note items-center py-2 ${waiting > 0 ? 'note-ochre' : ''}`}>
            <p id={`exam-${assignment}`} className="min-w-0 grow wrap-anywhere">
              <b>
                {!saysExam(title) && 'Exam: '}
                <bdi>{visibleText(title)}</bdi>.
              </b>{' '}
              {windowWords(exam, nowMs)}
              {writing > 0 && ` ${counted(writing, 'learner is', 'learners are')} writing.`}
              {waiting > 0 && <b> {counted(waiting, 'is', 'are')} waiting to be admitted.</b>}
            </p>
            <Link
              href={roomAddress(cohort, assignment)}
              aria-describedby={`exam-${assignment}`}
              className={buttonClass({ look: isUnderWay(exam) ? 'primary' : 'plain' })}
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
      return 'The window has closed.';
  }
}
