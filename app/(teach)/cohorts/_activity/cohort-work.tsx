/** The panel beside a cohort's board: what to teach next, who needs help, and who is working now. */
import { findKata } from '#content/catalogue.ts';
import type { CohortDetail } from '#server/cohorts/cohort/queries.ts';
import type { AtWork as OpenAttempt } from '#server/summaries/board/at-work.ts';
import type { Board } from '#server/summaries/board/board.ts';
import { incidentName } from '#ui/prose/incident-name.ts';
import { AtWork } from './at-work.tsx';
import { NeedsYou } from './needs-you.tsx';
import { needsOf } from './needs.ts';
import type { Side } from './select-side.ts';
import { TeachNext } from './teach-next.tsx';

interface CohortWorkProps {
  cohort: CohortDetail;
  board: Board;
  side: Side;
  nowMs: number;
}

export function CohortWork({ cohort: { id, members }, board, side, nowMs }: CohortWorkProps) {
  const { atWork, requests, unjoined, titles } = side;
  const nameOf = new Map(members.map((member) => [member.id, member.name]));
  // The earliest deadline comes first.
  const byDeadline = atWork.toSorted((one, other) => timeOf(one) - timeOf(other));
  const entries = byDeadline.map(({ accountId, kata, incident, deadlineAt, attempt, mode, exam, minutesGranted }) => ({
    attempt,
    mode,
    exam,
    minutesGranted,
    name: nameOf.get(accountId) ?? '',
    title: incident === null ? (findKata(kata)?.title ?? kata) : incidentName(incident, titles),
    deadlineMs: deadlineAt?.getTime() ?? null,
  }));
  return (
    <>
      <TeachNext cohort={id} lesson={board.lesson} nowMs={nowMs} />
      <section className="cohort-now">
        <h2 className="side-head">Who needs you</h2>
        <NeedsYou
          cohort={id}
          needs={needsOf(board, requests, nowMs)}
          unjoined={board.begun ? unjoined : 0}
          nowMs={nowMs}
        />
      </section>
      <section className="cohort-now">
        <div className="side-head">
          <h2>Open attempts</h2>
          <span className="text-12 text-ink-3">live</span>
        </div>
        <AtWork entries={entries} serverMs={nowMs} />
      </section>
    </>
  );
}

const timeOf = ({ deadlineAt }: OpenAttempt): number => deadlineAt?.getTime() ?? Number.MAX_SAFE_INTEGER;
