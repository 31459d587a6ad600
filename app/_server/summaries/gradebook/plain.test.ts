import { strFromU8, unzipSync } from 'fflate';
import { readSheet } from 'read-excel-file/node';
import { expect, test } from 'vitest';
import { someAssignment } from '#content/testing/grade-in.ts';
import { plainCsv, plainWorkbook } from './plain.ts';
import { grade, someGradebook, zoe } from './testing/some-gradebook.ts';

test('the CSV file has each learner’s points, dates on the cohort’s clocks, and lateness', () => {
  expect(plainCsv(someGradebook()).split('\r\n')).toEqual([
    '\uFEFFstudent_id,section,name,email,total,note,raft_election_points,raft_election_met_at,raft_election_late,' +
      'election_on_etcd_points,election_on_etcd_met_at,election_on_etcd_late,points_possible,time_zone',
    '0012345,01,"Zoë Müller, 李",zoe@example.test,25,,20,2026-10-03T10:06:00,no,5,2026-11-03T00:30:00,yes,25,Europe/Berlin',
    `,,'=1+1,formula@example.test,0,"awaiting review, not on the roster, Raft leader election: lacks only a review",0,,excused,0,,yes,25,Europe/Berlin`,
    '1E5,01,Never Came,never@example.test,,not joined,,,,,,,25,Europe/Berlin',
    '',
  ]);
});

test('a kata’s further assignments come after every released column, and the totals cover them', async () => {
  const midterm = someAssignment('raft-election', { id: 'raft-election--2', title: '=Midterm\u202e', points: 40 });
  const gradebook = someGradebook({
    assignments: [...someGradebook().assignments, midterm],
    rows: [{ ...zoe, grades: [...zoe.grades, grade(midterm.kata, { points: 32 })] }],
  });
  const [head, row] = plainCsv(gradebook).split('\r\n');
  const [releasedHead] = plainCsv(someGradebook()).split('\r\n');
  expect(head).toBe(`${releasedHead},raft_election__2_points,raft_election__2_met_at,raft_election__2_late`);
  expect(row).toMatch(/,57,,20,.*,65,Europe\/Berlin,32,,yes$/);
  const [headings, cells] = await readSheet(Buffer.from(await plainWorkbook(gradebook)));
  expect([headings!.at(-3), cells!.at(-3)]).toEqual(['=Midterm⟨U+202E⟩\npoints out of 40', 32]);
});

test('the workbook keeps ids as text, and has numbers and dates as such', async () => {
  const [headings, first, second, third] = await readSheet(Buffer.from(await plainWorkbook(someGradebook())));
  expect(headings!.slice(4, 9)).toEqual([
    'Total\nout of 25',
    'Note',
    'Raft leader election\npoints out of 20',
    'Raft leader election\nmet (Europe/Berlin)',
    'Raft leader election\nlate',
  ]);
  expect(first!.slice(0, 7)).toEqual(['0012345', '01', zoe.name, zoe.email, 25, null, 20]);
  // A workbook stores a date as a fraction of days.
  expect((first![7] as unknown as Date).getTime()).toBeCloseTo(Date.parse('2026-10-03T10:06Z'), -1);
  expect(second![2]).toBe('=1+1');
  expect(third).toEqual(['1E5', '01', 'Never Came', 'never@example.test', null, 'not joined', ...Array(6).fill(null)]);
});

test('the workbook keeps its headings and names in view, and no name becomes markup or a formula', async () => {
  const name = '</t></si><f>1</f>&\u0001\u202e\ud800';
  const file = await plainWorkbook(someGradebook({ rows: [{ ...zoe, name }] }));
  const sheet = strFromU8(unzipSync(file)['xl/worksheets/sheet1.xml']!);
  expect(sheet).toMatch(/<pane [^>]*topLeftCell="D2"[^>]*state="frozen"/);
  expect(sheet).not.toContain('<f>');
  expect((await readSheet(Buffer.from(file)))[1]![2]).toMatch(/^<\/t><\/si><f>1<\/f>&␁⟨U\+202E⟩/);
});

test('a cohort without learners gets a workbook of headings', async () => {
  expect(await readSheet(Buffer.from(await plainWorkbook(someGradebook({ rows: [] }))))).toHaveLength(1);
});
