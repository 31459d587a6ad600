/** The panel beside a cohort's board: what to teach next, who needs help, and who is working now. */
import type { Board } from '#server/summaries/board/board.ts';
import { incidentName } from '#ui/prose/incident-name.ts';
import { Panel } from '../_panel/panel.tsx';
import { AtWork } from './at-work.tsx';
import { NeedsYou } from './needs-you.tsx';
import { needsOf } from './needs.ts';
import type { Side } from './select-side.ts';
import { TeachNext } from './teach-next.tsx';

interface CohortWorkProps {
  cohort: string;
  board: Board;
  side: Side;
  nowMs: number;
}

export function CohortWork({ cohort, board, side, nowMs }: CohortWorkProps) {
  const { atWork, requests, unjoined, titles, katas } = side;
  const entries = atWork.map(({ kata, incident, deadlineAt, ...attempt }) => ({
    ...attempt,
    title: incident === null ? katas.titleOf(kata) : incidentName(incident, titles),
    deadlineMs: deadlineAt?.getTime() ?? null,
  }));
  const needs = needsOf(board, requests, nowMs);
  return (
    <>
      <TeachNext cohort={cohort} lesson={board.lesson} nowMs={nowMs} />
      <Panel title="Who needs you">
        <NeedsYou cohort={cohort} needs={needs} unjoined={board.begun ? unjoined : 0} nowMs={nowMs} />
      </Panel>
      <Panel title="Open attempts" note="live">
        <AtWork cohort={cohort} entries={entries} nowMs={nowMs} />
      </Panel>
    </>
  );
}
