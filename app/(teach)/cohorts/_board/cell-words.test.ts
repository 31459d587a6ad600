import { expect, it } from 'vitest';
import type { BoardCell } from '#server/summaries/board/board.ts';
import { agoText, cellWords } from './cell-words.ts';

const blank: BoardCell = {
  state: 'open',
  have: 0,
  points: 0,
  adjusted: 'no',
  missing: ['pass'],
  bestMs: null,
  tries: 0,
  stage: null,
  pasted: false,
  lateness: 'not-late',
};
const met = { state: 'met', points: 20, missing: [], have: 1, bestMs: 664_000, stage: 'passed' } as const;
const passed = { ...met, points: 0 };

it.each<[shown: string, spoken: string, cell: Partial<BoardCell>]>([
  ['', 'not met', {}],
  ['1 try', 'not met, 1 try', { tries: 1 }],
  ['20 11:04 ×3', 'met, 20 of 20 points, 11:04, 3 tries, pasted', { ...met, tries: 3, pasted: true }],
  ['20 11:04 late', 'met, 20 of 20 points, submitted late, 11:04', { ...met, lateness: 'late' }],
  ['overdue', 'not met, overdue', { lateness: 'overdue' }],
  ['excused', 'not met, lateness excused', { lateness: 'excused' }],
  ['3.33 Logs', 'partly met, 3.33 of 20 points, at stage Logs, needs a timed pass', { points: 3.33, stage: 1 }],
  ['All stages hold', 'not met, all stages hold', { stage: 'passed' }],
  ['18.5*', 'not met, 18.5 of 20 points, adjusted', { points: 18.5, adjusted: 'yes' }],
  [
    '0* 11:04 now earns more',
    'met, 0 of 20 points, adjusted, and the work now earns more, 11:04',
    { ...passed, adjusted: 'overtaken' },
  ],
  [
    '0 11:04 no sentence',
    'partly met, 0 of 20 points, 11:04, needs the one-sentence explanation',
    { ...passed, state: 'no-sentence', missing: ['sentence'] },
  ],
  [
    '0 11:04 to revise',
    'partly met, 0 of 20 points, 11:04, needs a revised argument',
    { ...passed, state: 'returned', missing: ['new-argument'] },
  ],
  [
    '0 11:04 in review',
    'in review, 0 of 20 points, 11:04, needs an instructor’s review',
    { ...passed, state: 'in-review', missing: ['review'] },
  ],
])('a cell shows %j, and says %j', (shown, said, cell) => {
  const { spoken, ...parts } = cellWords({ ...blank, ...cell }, { points: 20, stages: ['Votes', 'Logs'] });
  expect(Object.values(parts).filter(Boolean).join(' ')).toBe(shown);
  expect(spoken).toBe(said);
});

it('the board says roughly when a learner was last seen', () => {
  const ago = (minutes: number) => agoText(0, minutes * 60_000);
  expect([1, 12, 60, 23 * 60, 24 * 60, 9 * 24 * 60].map(ago)).toEqual(['now', '12 min', '1 h', '23 h', '1 d', '9 d']);
  expect(agoText(null, 0)).toBe('');
});
