import { describe, expect, it } from 'vitest';
import { courseOf } from '#content/course/course.ts';
import { syllabusOf } from '#content/course/syllabus.ts';
import type { BoardCell, BoardRow } from '#server/board/board.ts';
import { columnsOf } from '#server/board/select-board.ts';
import { countShown, queryOf, rowsOf, viewOf } from './board-view.ts';
import { packRows, unpackRows } from './packed-rows.ts';

const cell = (over: Partial<BoardCell> = {}): BoardCell => ({
  state: 'open',
  have: 0,
  need: 1,
  bestMs: null,
  stage: null,
  tries: 0,
  pasted: false,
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
  atWork: name === 'Novák',
  work: {
    cells: [cell(clocks), cell(), cell(), cell(), cell(), cell(etcd), cell(), cell(), cell()],
    points: null,
    met: clocks.state === 'met' ? 5 : 0,
    seenMs: 1,
    stuck: [],
    ...over,
  },
});

const stuck = [{ mark: '4 tries, same rule', why: 'Each of the last 4 tries broke one-leader.' }];
const rows: BoardRow[] = [
  learner('Aiko', { state: 'met', bestMs: 900 }),
  learner('Ben', { tries: 4, lateness: 'overdue', stage: 0 }, { stuck, seenMs: 9 }),
  learner('Clara', { state: 'met', bestMs: 500 }, { seenMs: null }),
  { id: 'Dan', name: 'Dan', atWork: false, work: null },
  learner('Novák', { state: 'in-review' }, {}, { state: 'met', lateness: 'excused', pasted: true }),
];
const columns = columnsOf(
  syllabusOf(courseOf({ languages: [], incidents: [], datesOnly: false, assignments: [] })),
  'UTC',
  new Map(),
);
const names = (query: string, table = { columns, rows }) =>
  rowsOf(table, viewOf(new URLSearchParams(query))).map(({ name }) => name);

describe('the board', () => {
  it('the board sorts everybody by name, in either direction', () => {
    expect(names('')).toEqual(['Aiko', 'Ben', 'Clara', 'Dan', 'Novák']);
    expect(names('sort=-name')[0]).toBe('Novák');
  });

  it('the board filters and counts learners who are stuck, late, at work or complete', () => {
    expect(names('show=stuck')).toEqual(['Ben']);
    expect(names('show=late')).toEqual(['Ben']);
    expect(names('show=at-work')).toEqual(['Novák']);
    expect(names('show=complete')).toEqual(['Aiko', 'Clara']);
    expect(countShown({ columns, rows }, 'standard')).toEqual({
      all: 5,
      'not-started': 1,
      stuck: 1,
      late: 1,
      'at-work': 1,
      complete: 2,
    });
  });

  it('the board sorts by a variant, and counts lateness only in the columns shown', () => {
    expect(names('columns=variants&sort=election-on-etcd')[0]).toBe('Novák');
    expect(names('columns=variants&show=late')).toEqual(['Novák']);
  });

  it('the board sorts by points if the course has them', () => {
    const scored = [learner('Aiko', { state: 'met' }, { points: 10 }), learner('Ben', {}, { points: 40 })];
    expect(names('sort=met', { columns, rows: scored })).toEqual(['Ben', 'Aiko']);
  });

  it('an old link opens although the course no longer has its columns', () => {
    const table = { columns: columns.slice(0, 1), rows };
    expect(names('columns=variants&sort=raft', table)).toEqual(['Aiko', 'Ben', 'Clara', 'Novák', 'Dan']);
    expect(names('columns=variants&show=late', table)).toEqual(['Ben']);
  });

  it('the board’s rows reach the browser unchanged', () => {
    expect(unpackRows(packRows(rows))).toEqual(rows);
  });

  it('the search finds any part of a name, without its accents', () => {
    expect(names('find=novak')).toEqual(['Novák']);
    expect(names('find=A+a')).toEqual(['Aiko', 'Clara', 'Dan', 'Novák']);
  });

  it('a requirement sorts by state, then time, and learners who share nothing always come last', () => {
    expect(names('sort=clocks')).toEqual(['Clara', 'Aiko', 'Novák', 'Ben', 'Dan']);
    expect(names('sort=-clocks')).toEqual(['Ben', 'Novák', 'Aiko', 'Clara', 'Dan']);
  });

  it('sorting by last seen puts learners who have not begun last', () => {
    expect(names('sort=seen')).toEqual(['Ben', 'Aiko', 'Novák', 'Clara', 'Dan']);
  });
});

describe('a view’s address', () => {
  it.each(['', '?show=stuck', '?columns=variants&sort=election-on-etcd', '?show=at-work&find=no+k&sort=-seen'])(
    'the query %j survives being read and written',
    (query) => {
      expect(queryOf(viewOf(new URLSearchParams(query)))).toBe(query);
    },
  );

  it('an address with unknown values shows everybody', () => {
    expect(queryOf(viewOf(new URLSearchParams('show=none&sort=-height&find=+')))).toBe('');
  });
});
