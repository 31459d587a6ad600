/**
 * The panel beside a cohort's board: who is stuck, who is working now, how far they are, which rules get broken, and
 * how long each kata takes.
 */
import { findKata } from '#content/catalogue.ts';
import type { CohortDetail } from '#server/cohorts/cohort/queries.ts';
import type { AtWork as OpenAttempt } from '#server/summaries/board/at-work.ts';
import type { Board } from '#server/summaries/board/board.ts';
import { incidentName } from '#ui/prose/incident-name.ts';
import { stageTitle } from '../_board/cell-words.ts';
import { AtWork } from './at-work.tsx';
import { BrokenRules } from './broken-rules.tsx';
import { NeedsYou } from './needs-you.tsx';
import { needsOf } from './needs.ts';
import type { Side } from './select-side.ts';
import { StageCounts } from './stage-counts.tsx';
import { TimesStrip } from './times-strip.tsx';

interface CohortWorkProps {
  cohort: CohortDetail;
  board: Board;
  side: Side;
  nowMs: number;
}

/** Rules beyond these are too rare to concern the whole class. */
const commonRules = 8;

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
    stage: stageOn(board, accountId, kata),
    name: nameOf.get(accountId) ?? '',
    title: incident === null ? (findKata(kata)?.title ?? kata) : incidentName(incident, titles),
    deadlineMs: deadlineAt?.getTime() ?? null,
  }));
  return (
    <>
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
        <SideHead title="Open attempts" note="live" />
        <AtWork entries={entries} serverMs={nowMs} />
      </section>
      <section className="cohort-now">
        <SideHead title="Stages" note="learners at each" />
        <StageCounts columns={board.columns} rows={board.rows} />
      </section>
      <section className="cohort-now">
        <SideHead title="Rules to show in class" note="still break it, tries to fix" />
        <BrokenRules cohort={id} rules={board.rules.slice(0, commonRules)} />
      </section>
      <section>
        <SideHead title="Time to pass" note="median, one dot per learner" />
        <TimesStrip times={board.times} />
      </section>
    </>
  );
}

function stageOn({ columns, rows }: Board, learner: string, kata: string): string | null {
  const index = columns.findIndex((column) => column.kata === kata);
  const cell = rows.find(({ id }) => id === learner)?.work?.cells[index];
  return cell ? stageTitle(cell, columns[index]!) : null;
}

const timeOf = ({ deadlineAt }: OpenAttempt): number => deadlineAt?.getTime() ?? Number.MAX_SAFE_INTEGER;

const SideHead = ({ title, note }: { title: string; note: string }) => (
  <div className="side-head">
    <h2>{title}</h2>
    <span className="text-12 text-ink-3">{note}</span>
  </div>
);
