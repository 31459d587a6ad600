/** An exam's window, rules and room code, and the ways to try it and to mark it. */
import { phaseOf, zoneClock } from '#app/(teach)/cohorts/_activity/zone-clock.ts';
import { ExportMenu } from '#app/(teach)/cohorts/_cohort/export-menu.tsx';
import { SubpageHead } from '#app/(teach)/cohorts/_cohort/subpage-head.tsx';
import { OtherWindowsButton } from '#app/(teach)/cohorts/_windows/other-windows-button.tsx';
import { titleOf } from '#content/course/grade.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import type { Room } from '#server/summaries/room/select-room.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';

const phaseWords = { upcoming: 'not open yet', open: 'open now', closed: 'closed' };

export function RoomHead({ room }: { room: Room }) {
  const { cohort, kata, exam, window, zone, rows, nowMs } = room;
  const phase = phaseOf(window, nowMs);
  const first = rows.find(({ sittings }) => sittings > 0);
  const isOver = phase === 'closed' && rows.every(({ place }) => place.kind !== 'writing');
  return (
    <header className="room-head">
      <div className="min-w-0">
        <SubpageHead cohort={cohort} title={`Exam: ${titleOf(room)}`} />
      </div>
      <div className="room-buttons">
        <Link href={`/katas/${kata}?trial=${cohort.id}`} className={buttonClass()}>
          Try it
        </Link>
        <OtherWindowsButton cohort={cohort.id} kata={kata} />
        {first && (
          <>
            <ExportMenu cohort={cohort.id} archived={false} />
            <Link
              href={`${roomAddress(cohort.id, kata)}/${first.id}`}
              className={buttonClass({ look: isOver ? 'primary' : 'plain' })}
            >
              Mark
            </Link>
          </>
        )}
      </div>
      <dl className="facts">
        <div>
          <dt>
            {rows.some((row) => row.window !== null) ? 'Usual window' : 'Window'}, {phaseWords[phase]}
          </dt>
          <dd>
            {zoneClock(zone, nowMs).window(window)} <span className="text-ink-3">{zone.replaceAll('_', ' ')}</span>
          </dd>
        </div>
        <div className="min-w-0">
          <dt>Room code</dt>
          <dd>
            {exam.roomCode === null ? (
              'None'
            ) : (
              <bdi className="font-mono font-semibold wrap-anywhere" translate="no">
                {visibleText(exam.roomCode)}
              </bdi>
            )}
          </dd>
        </div>
        <div>
          <dt>Rules</dt>
          <dd>
            {rulesOf(exam)}. <Link href={`/cohorts/${cohort.id}/dates`}>Change</Link>
          </dd>
        </div>
      </dl>
    </header>
  );
}

const rulesOf = ({ minutes, mode, hints, points, partial }: Room['exam']): string =>
  [
    counted(minutes, 'minute'),
    mode === 'from-memory' ? 'from memory' : `hints ${hints ? 'on' : 'off'}`,
    `${counted(points, 'point')} ${partial ? 'by stages' : 'for a pass'}`,
  ].join(', ');
