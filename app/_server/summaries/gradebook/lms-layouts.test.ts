/** Restates what each importer asks of a file. lms-layouts.ts names the sources. */
import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { someAssignment } from '#content/testing/grade-in.ts';
import type { Gradebook } from './gradebook.ts';
import { brightspaceCsv, canvasCsv, moodleCsv } from './lms-layouts.ts';
import { grade, someGradebook, zoe } from './testing/some-gradebook.ts';

type Layout = (gradebook: Gradebook) => string;

const tableOf = (layout: Layout, more?: Partial<Gradebook>): string[][] =>
  Papa.parse<string[]>(layout(someGradebook(more)), { delimiter: ',', skipEmptyLines: true }).data;

/** The headings from the first assignment's on. */
function headingsOf(layout: Layout, ...titles: string[]): string[] {
  const assignments = ['First', ...titles].map((title) => someAssignment('raft-election', { title }));
  const [head] = tableOf(layout, { assignments, rows: [] });
  return head!.slice(head!.findIndex((one) => one.startsWith('First')) + 1);
}

const raft = 'Raft leader election';
const etcd = 'Leader election on etcd';
const withoutId = { ...zoe, studentId: null };
const allListed = { rows: someGradebook().rows.map((row) => ({ ...row, offRoster: false })) };
/** Zoë has passed one kata early, and has a day left for the other. */
const dueMs = someGradebook().atMs + 86_400_000;
const midTerm = { rows: [{ ...zoe, grades: [{ ...zoe.grades[0]!, dueMs }, grade('election-on-etcd', { dueMs })] }] };

describe.each(Object.entries({ canvasCsv, moodleCsv, brightspaceCsv }))('%s', (_name, layout) => {
  test('an LMS file starts with its first heading, and has as many cells in every row', () => {
    expect(layout(someGradebook())).toMatch(/^[A-Z]/);
    const rows = [{ ...zoe, name: 'Two\nlines; "quoted"', section: 'A,B' }];
    expect(new Set(tableOf(layout, { rows }).map(({ length }) => length)).size).toBe(1);
  });

  test('an LMS file leaves out people without grades, whose empty cells could erase some', () => {
    expect(layout(someGradebook())).not.toMatch(/never|1E5/i);
  });

  test.each([null, 0, dueMs])('an LMS file has no score for work that awaits review and is due at %j', (due) => {
    const grades = [
      grade('raft-election', { state: 'in-review', dueMs: due }),
      grade('election-on-etcd', { state: 'returned' }),
    ];
    const table = tableOf(layout, { rows: [{ ...zoe, grades }] });
    const at = table[0]!.findIndex((heading) => heading.startsWith(raft));
    expect(table.at(-1)!.slice(at, at + 2)).toEqual([layout === moodleCsv ? '-' : '', '0']);
  });

  test('an LMS file keeps each kata’s title as its heading', () => {
    const titles = catalogue.map(({ title }) => title);
    const headings = headingsOf(layout, ...titles).map((one) => one.replace(/ Points Grade <.*/, ''));
    expect(headings.slice(0, titles.length)).toEqual(titles);
  });

  test('an LMS file makes no title a formula, an empty heading or another’s heading', () => {
    const headings = headingsOf(layout, '=1+1', '<-1>', '@A1', 'a;=1', '<>', 'A <b>', 'A b', 'A\u202e');
    expect(headings.filter((one) => /(^|;) *[=+\-@]|^ |^$|\u202e/.test(one))).toEqual([]);
    expect(new Set(headings).size).toBe(headings.length);
  });

  test('an LMS file starts no cell with a formula', () => {
    const rows = [
      { ...zoe, section: '@A1', name: '-1+1' },
      { ...zoe, studentId: '=1+1', email: '=1@example.test' },
    ];
    expect(
      tableOf(layout, { rows })
        .flat()
        .filter((cell) => /^[=+\-@]/.test(cell)),
    ).toEqual([]);
  });
});

describe('Canvas', () => {
  test('Canvas gets five columns about the student, then the assignments, with their maximum in the second row', () => {
    expect(tableOf(canvasCsv).slice(0, 3)).toEqual([
      ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', raft, etcd],
      ['Points Possible', '', '', '', '', '20', '5'],
      [zoe.name, '', '0012345', zoe.email, '01', '20', '5'],
    ]);
  });

  test('Canvas mistakes no title for one of its own columns, or for an assignment’s id', () => {
    expect(
      headingsOf(canvasCsv, 'Section', 'My Final Grade', 'Points Possible', 'Exam (2027)', 'Lab 1, part 2'),
    ).toEqual(['Section [2]', 'My Final grade', 'Points possible', 'Exam [2027]', 'Lab 1, part 2']);
  });

  test('Canvas takes no learner for the row of maximums, or for the student whose name they chose', () => {
    const rows = [zoe, { ...withoutId, offRoster: true }, { ...zoe, name: 'Mr Points Possible' }];
    const names = tableOf(canvasCsv, { rows }).map(([name]) => name!);
    expect(names.filter((name) => name.includes('Points Possible'))).toHaveLength(1);
    expect(names.filter((name) => name === zoe.name)).toHaveLength(1);
  });

  test('Canvas gets no score for a kata that is neither met nor due', () => {
    expect(tableOf(canvasCsv, midTerm)[2]!.slice(5)).toEqual(['20', '']);
  });
});

describe('Moodle', () => {
  test('Moodle gets the email in place of a missing student ID', () => {
    expect(tableOf(moodleCsv, allListed)).toEqual([
      ['Email address', 'ID number', raft, etcd],
      [zoe.email, '0012345', '20', '5'],
      ['formula@example.test', 'formula@example.test', '-', '0'],
    ]);
  });

  test('Moodle takes no title for markup, or for the column that identifies people', () => {
    expect(headingsOf(moodleCsv, 'ID number', '<b>Exam')).toEqual(['ID number [2]', 'b Exam']);
  });

  test('Moodle gets only addresses if nobody has an id', () => {
    expect(tableOf(moodleCsv, { rows: [withoutId] })).toEqual([
      ['Email address', raft, etcd],
      [zoe.email, '20', '5'],
    ]);
  });

  test('Moodle gets a bare dash for a kata that is neither met nor due', () => {
    expect(tableOf(moodleCsv, midTerm)[1]!.slice(2)).toEqual(['20', '-']);
  });
});

describe('Brightspace', () => {
  const items = [`${raft} Points Grade <Numeric MaxPoints:20>`, `${etcd} Points Grade <Numeric MaxPoints:5>`];

  test('Brightspace gets an id or a username first, then the grade items, and a mark at the end of each line', () => {
    expect(tableOf(brightspaceCsv, allListed)).toEqual([
      ['OrgDefinedId', 'Username', ...items, 'End-of-Line Indicator'],
      ['#0012345', '', '20', '5', '#'],
      ['', '#formula@example.test', '', '0', '#'],
    ]);
  });

  test('Brightspace takes no part of a title for an item’s type or properties', () => {
    expect(headingsOf(brightspaceCsv, 'Lab, Text Grade <MaxPoints:1>')).toEqual([
      'Lab Text grade MaxPoints:1 Points Grade <Numeric MaxPoints:20>',
      'End-of-Line Indicator',
    ]);
  });

  test('Brightspace gets no column of identifiers that is empty throughout', () => {
    expect(tableOf(brightspaceCsv, { rows: [zoe] })[0]!.slice(0, -3)).toEqual(['OrgDefinedId']);
    expect(tableOf(brightspaceCsv, { rows: [withoutId] })[0]!.slice(0, -3)).toEqual(['Username']);
  });

  test('Brightspace gets an id that starts with a sign as it is, and no score for a kata that is neither met nor due', () => {
    const rows = [{ ...midTerm.rows[0]!, studentId: '-12' }];
    expect(tableOf(brightspaceCsv, { rows })[1]).toEqual(['#-12', '20', '', '#']);
  });
});
