import { describe, expect, it } from 'vitest';
import type { BoardCell } from '#server/board/board.ts';
import { agoText, cellWords, lateWords, lineWords } from './cell-words.ts';

const blank: BoardCell = {
  state: 'open',
  have: 0,
  need: 2,
  bestMs: null,
  tries: 0,
  stage: null,
  pasted: false,
  lateness: 'not-late',
};
const words = (cell: Partial<BoardCell>) => cellWords({ ...blank, ...cell });

describe('a cell', () => {
  it('a met requirement’s cell shows the fastest time and the number of tries', () => {
    const met = { state: 'met', have: 2, bestMs: 664_000 } as const;
    expect(words({ ...met, tries: 3 })).toEqual({ figure: '11:04', aside: '×3', spoken: 'met, 11:04, 3 tries' });
    expect(words({ ...met, tries: 1, pasted: true })).toEqual({
      figure: '11:04',
      aside: '',
      spoken: 'met, 11:04, 1 try, pasted',
    });
  });

  it('a cell shows the progress of written or half-done work', () => {
    expect(words({ state: 'met', have: 2, tries: 2 })).toMatchObject({ figure: '2 of 2', aside: '×2' });
    expect(words({ state: 'in-review', have: 1 }).spoken).toBe('in review, 1 of 2');
    expect(words({ state: 'in-review', tries: 1 }).figure).toBe('0 of 2');
  });

  it('a cell falls back on the number of tries, and is empty without any', () => {
    expect(words({ tries: 7 })).toEqual({ figure: '7 tries', aside: '', spoken: 'not met, 7 tries' });
    expect(words({ tries: 1 }).figure).toBe('1 try');
    expect(words({})).toEqual({ figure: '', aside: '', spoken: 'not met' });
  });
});

it('a cell tells overdue, late and excused work apart in words', () => {
  const met = { state: 'met', have: 2, bestMs: 664_000, tries: 3 } as const;
  expect(words({ state: 'partly', have: 1, tries: 3, lateness: 'overdue' })).toEqual({
    figure: 'overdue',
    aside: '×3',
    spoken: 'partly met, overdue, 1 of 2, 3 tries',
  });
  expect(words({ ...met, lateness: 'late' })).toEqual({
    figure: '11:04',
    aside: 'late',
    spoken: 'met, submitted late, 11:04, 3 tries',
  });
  expect(words({ ...met, lateness: 'excused' })).toMatchObject({
    aside: 'excused',
    spoken: 'met, lateness excused, 11:04, 3 tries',
  });
  expect(words({ lateness: 'excused' })).toEqual({ figure: '', aside: 'excused', spoken: 'not met, lateness excused' });
  expect(lateWords({ ...blank, lateness: 'overdue' }, { title: 'Raft' })).toBe(', Raft overdue');
});

it('a cell says that a kata’s points only wait for its explanation', () => {
  const passed = { have: 2, bestMs: 664_000, tries: 1 };
  expect(words({ ...passed, state: 'partly' })).toMatchObject({
    figure: 'to explain',
    spoken: 'partly met, 11:04, 1 try, explanation missing',
  });
  expect(words({ ...passed, state: 'in-review' }).spoken).toBe('in review, 11:04, 1 try, explanation in review');
});

it('the board says roughly when a learner was last seen', () => {
  const ago = (minutes: number) => agoText(0, minutes * 60_000);
  expect([1, 12, 60, 23 * 60, 24 * 60, 9 * 24 * 60].map(ago)).toEqual(['now', '12 min', '1 h', '23 h', '1 d', '9 d']);
  expect(agoText(null, 0)).toBe('');
});

it('on a phone, a learner’s row spells out a variant’s time or tries, and a kata’s stage', () => {
  const cell: BoardCell = { ...blank, need: 1 };
  const cells: BoardCell[] = [cell, { ...cell, tries: 3 }, { ...cell, state: 'met', have: 1, bestMs: 664_000 }];
  const etcd = { title: 'etcd', set: 'variants', stages: [] } as const;
  const clocks = { title: 'Clocks', set: 'standard', stages: ['Process', 'simulate'] } as const;
  expect(cells.map((one) => lineWords(one, etcd))).toEqual(['', ', etcd: 3 tries', ', etcd: 11:04']);
  expect(cells.map((one) => lineWords(one, clocks))).toEqual(['', '', '']);
  expect(lineWords({ ...cell, stage: 1 }, clocks)).toBe(', Clocks at “simulate”');
});
