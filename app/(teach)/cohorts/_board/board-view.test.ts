import { describe, expect, it } from 'vitest';
import type { BoardCell, BoardColumn, BoardRow } from '#server/summaries/board/board.ts';
import { countShown, queryOf, rowsOf, sectionsOf, viewOf } from './board-view.ts';
import { packRows, unpackRows } from './packed-rows.ts';

const cell = (over: Partial<BoardCell> = {}): BoardCell => ({
  state: 'open',
  points: 0,
  adjusted: 'no',
  missing: [],
  lateness: 'not-late',
  ...over,
});

const learner = (
  name: string,
  clocks: Partial<BoardCell> = {},
  over: object = {},
  etcd: Partial<BoardCell> = {},
): BoardRow => ({
  id: name,
  name,
  section: name < 'C' ? 'Lab 10' : 'Lab 2',
  left: false,
  atWork: name === 'Novák',
  work: {
    cells: [cell(clocks), cell(etcd)],
    points: 0,
    met: clocks.state === 'met' ? 1 : 0,
    seenMs: 1,
    stuck: [],
    behind: null,
    ...over,
  },
});

const stuck = [{ mark: '4 tries, same rule', why: 'Each of the last 4 tries broke one-leader.' }];
const rows: BoardRow[] = [
  learner('Aiko', { state: 'met' }),
  learner('Ben', { lateness: 'overdue' }, { stuck, seenMs: 9 }),
  learner('Clara', { state: 'met', points: 1 }, { seenMs: null }),
  { id: 'Dan', name: 'Dan', section: null, left: false, atWork: false, work: null },
  learner('Novák', { state: 'in-review' }, {}, { state: 'met', lateness: 'excused' }),
];
const columns = ['clocks', 'election-on-etcd'].map((id): BoardColumn => ({
  id,
  title: id,
  hint: id,
  results: '',
  counts: id === 'clocks',
  due: null,
  points: 10,
}));
const names = (query: string, table = { columns, rows }) =>
  rowsOf(table, viewOf(new URLSearchParams(query), table.columns)).map(({ name }) => name);

describe('the board', () => {
  it('the board sorts everybody by name, in either direction', () => {
    expect(names('')).toEqual(['Aiko', 'Ben', 'Clara', 'Dan', 'Novák']);
    expect(names('sort=-name')[0]).toBe('Novák');
  });

  it('the board filters and counts learners who are stuck, late, at work or complete', () => {
    expect(names('show=stuck')).toEqual(['Ben']);
    expect(names('show=late')).toEqual(['Ben', 'Novák']);
    expect(names('show=at-work')).toEqual(['Novák']);
    expect(names('show=complete')).toEqual(['Aiko', 'Clara']);
    expect(countShown({ columns, rows }, '')).toEqual({
      all: 5,
      'not-started': 1,
      stuck: 1,
      late: 2,
      'at-work': 1,
      complete: 2,
    });
  });

  it('a learner who is far behind needs help too', () => {
    const behind = learner('Zoe', {}, { behind: '0 of 9 points so far.' });
    expect(names('show=stuck', { columns, rows: [...rows, behind] })).toEqual(['Ben', 'Zoe']);
  });

  it('a section narrows the other filters and their counts', () => {
    expect(sectionsOf(rows)).toEqual(['Lab 2', 'Lab 10']);
    expect(names('section=Lab+2')).toEqual(['Clara', 'Novák']);
    expect(names('section=Lab+2&show=late')).toEqual(['Novák']);
    expect(names('section=Lab+2&find=ben')).toEqual([]);
    expect(countShown({ columns, rows }, 'Lab 2')).toMatchObject({ all: 2, stuck: 0, late: 1, complete: 1 });
  });

  it('a kata sorts by its points before its state', () => {
    const scored = [learner('Aiko', { state: 'met', adjusted: 'yes' }), learner('Ben', { points: 2.5 })];
    expect(names('sort=clocks', { columns, rows: scored })).toEqual(['Ben', 'Aiko']);
  });

  it('the board sorts by the total of points', () => {
    const scored = [learner('Aiko', { state: 'met' }, { points: 10 }), learner('Ben', {}, { points: 40 })];
    expect(names('sort=met', { columns, rows: scored })).toEqual(['Ben', 'Aiko']);
  });

  it('an old link opens although its view, column or section is gone', () => {
    expect(names('columns=variants&sort=election-on-etcd')[0]).toBe('Novák');
    expect(names('sort=raft')).toEqual(names(''));
    expect(names('sort=-sentences&section=Lab+3')).toEqual(names(''));
  });

  it('the board’s rows reach the browser unchanged, even if cells differ in one field', () => {
    const other: BoardCell = {
      state: 'returned',
      points: 3.33,
      adjusted: 'overtaken',
      missing: ['new-argument'],
      lateness: 'late',
      outside: 'early',
      hidden: true,
      exam: { words: 'sat', hasPoints: true },
    };
    const varied = Object.entries(other).map(([field, value]) => learner(field, { [field]: value }, { stuck }));
    const all = [
      ...rows,
      ...varied,
      { ...learner('Zoe', {}, { behind: '0 of 9 points so far.' }), left: true, section: '__proto__' },
    ];
    expect(unpackRows(packRows(all))).toEqual(all);
  });

  it('the search finds any part of a name, without its accents', () => {
    expect(names('find=novak')).toEqual(['Novák']);
    expect(names('find=A+a')).toEqual(['Aiko', 'Clara', 'Dan', 'Novák']);
  });

  it('equal points sort by state, and learners who share nothing always come last', () => {
    expect(names('sort=clocks')).toEqual(['Clara', 'Aiko', 'Novák', 'Ben', 'Dan']);
    expect(names('sort=-clocks')).toEqual(['Ben', 'Novák', 'Aiko', 'Clara', 'Dan']);
  });

  it('sorting by last seen puts learners who have not begun last', () => {
    expect(names('sort=seen')).toEqual(['Ben', 'Aiko', 'Novák', 'Clara', 'Dan']);
  });
});

describe('a view’s address', () => {
  it.each(['', '?show=stuck', '?section=A%26B+%231&sort=raft-election--2', '?show=at-work&find=no+k&sort=-seen'])(
    'the query %j survives being read and written',
    (query) => {
      expect(queryOf(viewOf(new URLSearchParams(query), [{ id: 'raft-election--2' }]))).toBe(query);
    },
  );

  it('an address with unknown values shows everybody', () => {
    expect(queryOf(viewOf(new URLSearchParams('show=none&sort=-height&find=+'), []))).toBe('');
  });
});
