/** An exam's window, rules and room code, and the ways to try, mark and release it. */
import { phaseOf, zoneClock } from '#app/(teach)/cohorts/_activity/zone-clock.ts';
import { ExportMenu } from '#app/(teach)/cohorts/_cohort/export-menu.tsx';
import { SubpageHead } from '#app/(teach)/cohorts/_cohort/subpage-head.tsx';
import { OtherDatesButton } from '#app/(teach)/cohorts/_windows/other-dates-button.tsx';
import { saysExam } from '#content/course/exam-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { resultsAddress } from '#server/summaries/board/results-address.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import type { Room } from '#server/summaries/room/select-room.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Fact } from '#ui/history/fact.tsx';
import { ReleaseButton } from '../_release/release-button.tsx';
import { countWaiting, statusWords, waitingWords } from '../_release/release-words.ts';

const phaseWords = { upcoming: 'not open yet', open: 'open now', closed: 'closed' };

export function RoomHead({ room }: { room: Room }) {
  const { cohort, exam, window, zone, rows, releases, nowMs } = room;
  const phase = phaseOf(window, nowMs);
  const kata = <bdi className="wrap-anywhere">{exam.kataTitle}</bdi>;
  const first = rows.find(({ sittings }) => sittings > 0);
  const isOver = phase === 'closed' && rows.every(({ place }) => place.kind !== 'writing');
  const waiting = isOver ? countWaiting(releases) : 0;
  return (
    <header className="room-head">
      <div className="min-w-0 wrap-anywhere">
        <SubpageHead cohort={cohort} title={`${saysExam(exam.title) ? '' : 'Exam: '}${visibleText(exam.title)}`} />
      </div>
      <div className="room-buttons">
        <Link href={`/katas/${exam.kata}?exam=${cohort.id}&assignment=${exam.id}`} className={buttonClass()}>
          Try it
        </Link>
        <OtherDatesButton cohort={cohort.id} assignment={exam.id} />
        <Link href={resultsAddress(cohort.id, exam.id)} className={buttonClass()}>
          Results
        </Link>
        {cohort.leads && releases.length > 0 && (
          <ReleaseButton of={{ cohort: cohort.id, assignment: exam.id }} releases={releases} />
        )}
        {first && (
          <>
            <ExportMenu cohort={cohort.id} archived={false} />
            <Link
              href={`${roomAddress(cohort.id, exam.id)}/${first.id}`}
              className={buttonClass({ look: isOver ? 'primary' : 'plain' })}
            >
              Mark
            </Link>
          </>
        )}
      </div>
      <dl className="facts">
        <Fact name={`${rows.some((row) => row.window !== null) ? 'Usual window' : 'Window'}, ${phaseWords[phase]}`}>
          {zoneClock(zone, nowMs).window(window)} <span className="text-ink-3">{zone.replaceAll('_', ' ')}</span>
        </Fact>
        <Fact name="Room code">
          {exam.roomCode === null ? (
            'None'
          ) : (
            <bdi className="font-mono font-semibold wrap-anywhere" translate="no">
              {visibleText(exam.roomCode)}
            </bdi>
          )}
        </Fact>
        <Fact name="Kata">
          {/* The hall may see this page on a projector, for the room code. */}
          {exam.examNamed ? (
            kata
          ) : (
            <details>
              <summary className="cursor-pointer text-ai">Show</summary>
              {kata}
            </details>
          )}
        </Fact>
        <Fact name="Rules">
          {rulesOf(exam)}. {cohort.leads && <Link href={`/cohorts/${cohort.id}/course?edit=${exam.id}`}>Change</Link>}
        </Fact>
        {releases.length > 0 && <Fact name="Released">{statusWords(releases)}</Fact>}
      </dl>
      {waiting > 0 && <p className="note note-ochre col-span-full">{waitingWords(waiting, cohort.leads)}</p>}
    </header>
  );
}

const rulesOf = (exam: Room['exam']): string =>
  [
    counted(exam.examMinutes!, 'minute'),
    exam.examFromMemory ? 'from memory' : `hints ${exam.examHints ? 'on' : 'off'}`,
    `${counted(exam.points, 'point')} ${exam.byStages ? 'by stages' : 'for a pass'}`,
  ].join(', ');
