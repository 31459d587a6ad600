import { expect, it } from 'vitest';
import { hourMs } from '#contract/time-units.ts';
import type { BoardRow } from '#server/summaries/board/board.ts';
import { needsOf } from './needs.ts';

const nowMs = 1000 * hourMs;

function learner(
  name: string,
  hoursAgo: number | null,
  { stuck = hoursAgo !== null, atWork = false, isBehind = false } = {},
): BoardRow {
  const seenMs = hoursAgo === null ? null : nowMs - hoursAgo * hourMs;
  const reasons = stuck ? [{ mark: '6 tries', why: 'The last 6 tries failed.' }] : [];
  return {
    id: name,
    name,
    section: null,
    left: false,
    atWork,
    work: { cells: [], met: 0, points: 0, seenMs, stuck: reasons, behind: isBehind ? '0 of 9 points so far.' : null },
  };
}

const rows = [
  learner('Ash', 9, { isBehind: true }),
  learner('Beech', 0.5),
  learner('Cedar', 1.5, { atWork: true }),
  learner('Elm', 8 * 24),
  learner('Fir', 0.1),
  learner('Hickory', null, { isBehind: true }),
  learner('Mulberry', 48, { stuck: false, isBehind: true }),
  learner('Oak', 0, { stuck: false }),
  { ...learner('Pine', null), work: null },
  { ...learner('Rowan', null), left: true },
];
const request = {
  id: 'one',
  accountId: 'Fir',
  about: 'Raft',
  since: new Date(nowMs),
  question: '?',
  href: '/',
};

function namesOf(begun: boolean, requests = [request]): Record<string, string[]> {
  const groups: Record<string, readonly { name: string }[]> = { ...needsOf({ rows, begun }, requests, nowMs) };
  return Object.fromEntries(Object.entries(groups).map(([group, all]) => [group, all.map(({ name }) => name)]));
}

it('the list groups stuck learners by recency, and does not repeat those who asked for help', () => {
  expect(namesOf(true)).toEqual({
    asking: ['Fir'],
    now: ['Beech', 'Cedar'],
    thisWeek: ['Ash'],
    earlier: ['Elm'],
    behind: ['Mulberry'],
    notStarted: ['Hickory'],
  });
  expect(namesOf(true, [])['now']).toEqual(['Fir', 'Beech', 'Cedar']);
});

it('nobody is expected to start before the course begins', () => {
  expect(namesOf(false)['notStarted']).toEqual([]);
});
