import { expect, it } from 'vitest';
import type { BoardCell } from '#server/summaries/board/board.ts';
import { agoText, cellWords } from './cell-words.ts';

const blank: BoardCell = {
  state: 'open',
  points: 0,
  adjusted: 'no',
  missing: ['pass'],
  lateness: 'not-late',
};
const met = { state: 'met', points: 20, missing: [] } as const;
const passed = { ...met, points: 0 };

it.each<[shown: string, spoken: string, cell: Partial<BoardCell>]>([
  ['', 'not met', {}],
  ['20', 'met, 20 of 20 points', met],
  ['20 late', 'met, 20 of 20 points, submitted late', { ...met, lateness: 'late' }],
  ['0 overdue', 'not met, 0 of 20 points, overdue', { lateness: 'overdue' }],
  ['too early', 'not met, started before it opened', { outside: 'early' }],
  [
    '0 too late',
    'not met, 0 of 20 points, overdue, submitted after it closed',
    { outside: 'after-close', lateness: 'overdue' },
  ],
  ['0 absent', 'exam: absent, 0 of 20 points', { missing: [], exam: { words: 'absent', hasPoints: true } }],
  ['writing', 'exam: writing', { missing: [], exam: { words: 'writing', hasPoints: false } }],
  ['excused', 'not met, lateness excused', { lateness: 'excused' }],
  ['3.33', 'partly met, 3.33 of 20 points, needs a timed pass', { points: 3.33 }],
  ['0', 'partly met, 0 of 20 points, needs a pass from memory', { missing: ['from-memory'] }],
  ['18.5*', 'partly met, 18.5 of 20 points, adjusted, needs a timed pass', { points: 18.5, adjusted: 'yes' }],
  [
    '0* now earns more',
    'met, 0 of 20 points, adjusted, and the work now earns more',
    { ...passed, adjusted: 'overtaken' },
  ],
  [
    '0 no sentence',
    'partly met, 0 of 20 points, needs the one-sentence explanation',
    { ...passed, state: 'no-sentence', missing: ['sentence'] },
  ],
  [
    '0 to revise',
    'partly met, 0 of 20 points, needs a revised argument',
    { ...passed, state: 'returned', missing: ['new-argument'] },
  ],
  [
    '0 in review',
    'in review, 0 of 20 points, needs an instructor’s review',
    { ...passed, state: 'in-review', missing: ['review'] },
  ],
])('a cell shows %j, and says %j', (shown, said, cell) => {
  const { spoken, points, word } = cellWords({ ...blank, ...cell }, { points: 20 });
  expect(`${points} ${word}`.trim()).toBe(shown);
  expect(spoken).toBe(said);
});

it('the board says roughly when a learner was last seen', () => {
  const ago = (minutes: number) => agoText(0, minutes * 60_000);
  expect([1, 12, 60, 23 * 60, 24 * 60, 9 * 24 * 60].map(ago)).toEqual(['now', '12 min', '1 h', '23 h', '1 d', '9 d']);
  expect(agoText(null, 0)).toBe('');
});
