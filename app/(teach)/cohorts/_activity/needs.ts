/** Sorts the learners who need an instructor by how soon. Each of them is in one group. Pure. */
import { stuckThresholds } from '#content/trouble/stuck-thresholds.ts';
import { hourMs } from '#contract/time-units.ts';
import type { OpenRequest } from '#domain/work/conversation/conversations.ts';
import type { Board, BoardRow } from '#server/summaries/board/board.ts';
import { hasNotStarted } from '../_board/board-view.ts';

export interface StuckLearner {
  id: string;
  name: string;
  why: string;
  /** ms since 1970. */
  seenMs: number;
}

/** `about` is its kata's short title. */
export type NamedRequest = Omit<OpenRequest, 'kata'> & { about: string };

export interface Needs {
  /** One per request, the longest wait first. */
  asking: readonly (Omit<NamedRequest, 'accountId'> & { name: string })[];
  /** These three have the learner who was seen last first. */
  now: readonly StuckLearner[];
  thisWeek: readonly StuckLearner[];
  earlier: readonly StuckLearner[];
  /** Those who are far behind and in no other group, the fewest points first. */
  behind: readonly StuckLearner[];
  /** By name. Empty until the course has begun. */
  notStarted: readonly Pick<BoardRow, 'id' | 'name'>[];
}

/** A learner who was seen this recently is probably still in the room. */
const nowMsMax = hourMs;

export function needsOf(board: Pick<Board, 'rows' | 'begun'>, requests: readonly NamedRequest[], nowMs: number): Needs {
  const names = new Map(board.rows.map(({ id, name }) => [id, name]));
  const asked = new Set(requests.map(({ accountId }) => accountId));
  const stuck = board.rows
    .flatMap(({ id, name, atWork, work }) =>
      work?.stuck[0] && !asked.has(id)
        ? { id, name, atWork, why: work.stuck[0].why, seenMs: work.seenMs ?? nowMs }
        : [],
    )
    .toSorted((one, other) => other.seenMs - one.seenMs);
  const byRecency = Object.groupBy(stuck, ({ atWork, seenMs }) => {
    if (atWork || nowMs - seenMs < nowMsMax) return 'now';
    return nowMs - seenMs < stuckThresholds.idleMs ? 'thisWeek' : 'earlier';
  });
  const behind = board.rows
    .flatMap(({ id, name, work }) =>
      work?.behind && work.seenMs !== null && work.stuck.length === 0 && !asked.has(id)
        ? { id, name, why: work.behind, seenMs: work.seenMs, points: work.points }
        : [],
    )
    .toSorted((one, other) => one.points - other.points);
  return {
    asking: requests.map(({ accountId, ...request }) => ({ ...request, name: names.get(accountId) ?? '' })),
    now: byRecency.now ?? [],
    thisWeek: byRecency.thisWeek ?? [],
    earlier: byRecency.earlier ?? [],
    behind,
    notStarted: board.begun ? board.rows.filter(hasNotStarted) : [],
  };
}
