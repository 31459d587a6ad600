import Papa from 'papaparse';
import { readSheet } from 'read-excel-file/node';
import { expect, test } from 'vitest';
import type { Adjustment } from '#content/course/enrolment.ts';
import type { Grade } from '#content/course/grade.ts';
import { scoreOf } from '#content/course/score.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { gradeIn } from '#content/testing/grade-in.ts';
import { accepted, argument, attempt, explanation, submission } from '#content/testing/work-items.ts';
import { exportCaveats } from './caveats.ts';
import { brightspaceCsv, canvasCsv, moodleCsv } from './lms-layouts.ts';
import { marksOf } from './marks.ts';
import { plainCsv, plainWorkbook } from './plain.ts';
import { grade, someGradebook, zoe } from './testing/some-gradebook.ts';

const raft = 'raft-election';
const etcd = 'election-on-etcd';
const dueMs = Date.parse('2098-01-01T23:59Z');
const passed = submission(attempt(raft, 'timed'));
const halfway = submission(attempt(raft, 'timed'), { outcome: 'failed', held: 3 });
const waiting = explanation(raft);
const explained = explanation(raft, { review: accepted });

const plain = (...work: WorkItem[]): Grade => gradeIn(raft, work, { dueMs });
const partly = (...work: WorkItem[]): Grade => gradeIn(raft, work, { dueMs, partial: true });

function adjusted(to: Partial<Adjustment>, ...work: WorkItem[]): Grade {
  const adjustment = {
    id: '',
    assignment: raft,
    points: null,
    outOf: 20,
    dueMs: null,
    reason: 'Ill',
    atMs: 0,
    fraction: 0,
    ...to,
  };
  return gradeIn(raft, work, { dueMs, adjustments: [adjustment] });
}

const noSentence = 'lacks only the one-sentence explanation';
const overtaken = 'points adjusted (later work would earn 20)';

// The scores are those at the end of the due minute, and just after it.
test.for<[string, Grade, (number | null)[], string[]]>([
  ['no work', plain(), [null, 0], []],
  ['a pass alone', plain(passed), [null, 0], [noSentence]],
  ['a sentence alone', plain(waiting), [null, 0], []],
  ['work in review', plain(passed, waiting), [null, null], ['lacks only a review']],
  ['accepted work', plain(passed, explained), [20, 20], []],
  ['some stages', partly(halfway), [10, 10], []],
  ['some stages and a sentence', partly(halfway, waiting), [10, 10], ['one share lacks only a review']],
  ['all stages', partly(passed), [16.67, 16.67], [noSentence]],
  ['all stages and a sentence', partly(passed, waiting), [16.67, 16.67], ['lacks only a review']],
  ['an adjusted 0', adjusted({ points: 0 }, passed), [0, 0], ['points adjusted']],
  ['an adjusted 0 in review', adjusted({ points: 0 }, passed, waiting), [0, 0], ['points adjusted']],
  ['work after an adjustment', adjusted({ points: 7.5 }, passed, explained), [7.5, 7.5], [overtaken]],
  [
    'a personal due time',
    grade(raft, { dueMs: dueMs + 60_000, isPersonal: true }),
    [null, null],
    ['personal due time'],
  ],
  ['an old final grade’s personal due time', adjusted({ dueMs }), [null, 0], ['personal due time']],
  ['homework that has not opened', grade(raft, { opensMs: dueMs + 60_000, dueMs: null }), [null, 0], []],
  [
    'an early pass',
    grade(raft, { dueMs, outside: 'early' }),
    [null, 0],
    ['work begun before the opening did not count'],
  ],
  ['a pass after the close', grade(raft, { outside: 'after-close' }), [0, 0], ['work after the close did not count']],
])('the gradebook scores and marks %s', ([, one, scores, marks]) => {
  expect([scoreOf(one, dueMs + 59_999), scoreOf(one, dueMs + 60_000)]).toEqual(scores);
  expect(marksOf(one)).toEqual(marks);
});

test('a share awaits review only if it lacks nothing else', () => {
  const kata = 'idempotent-payments';
  const timedAttempt = attempt(kata, 'timed');
  const work = [submission(timedAttempt, { outcome: 'failed', held: 3 }), explanation(kata)];
  expect(marksOf(gradeIn(kata, work, { partial: true }))).toEqual([]);
  expect(marksOf(gradeIn(kata, [...work, argument(timedAttempt)], { partial: true }))).toEqual([
    'one share lacks only a review',
  ]);
});

test('a note keeps the released phrases whole, and then names each mark’s assignment', () => {
  const grades = [partly(halfway, waiting), grade(etcd, { title: 'Up, left, down', adjusted: 'yes' })];
  const file = plainCsv(someGradebook({ rows: [{ ...zoe, left: true, grades }] }));
  expect(Papa.parse<{ note: string }>(file, { header: true }).data[0]!.note.split(', ')).toEqual([
    'left',
    'awaiting review',
    'Raft leader election: one share lacks only a review',
    'Up left down: points adjusted',
  ]);
});

test('the export names whose points wait for what, and in which assignment', () => {
  const row = (name: string, first: Grade) => ({ ...zoe, name, grades: [first, grade(etcd)] });
  const rows = [
    row('Ada', partly(halfway, waiting)),
    row('Ben', plain(passed)),
    row('Cy', adjusted({ points: 1 }, passed, explained)),
    { ...row('Di', adjusted({ points: 1 }, passed, waiting)), left: true },
  ];
  const titles = ['Raft leader election'];
  expect(exportCaveats(someGradebook({ rows }))).toMatchObject({
    awaitingReview: [{ name: 'Ada', titles }],
    lackingWriting: [{ name: 'Ben', titles }],
    overtaken: [{ name: 'Cy', titles }],
    left: [{ name: 'Di' }],
  });
});

test('the export names everybody who gained points late and lost nothing for it', () => {
  const late = (name: string, more: Partial<Grade>) => ({
    ...zoe,
    id: name,
    name,
    email: name,
    studentId: name,
    grades: [grade(raft, { points: 20, earned: 20, lateness: 'late', ...more })],
  });
  const rows = [
    late('Ada', {}),
    late('Ben', { points: 15, adjusted: 'yes' }),
    late('Cy', { lateness: 'excused' }),
    { ...late('Di', {}), offRoster: true },
    late('Ed', { points: 16, earned: 16 }),
    late('Flo', { points: 10, earned: 10, late: { onTime: 0, gained: 20, percent: 50 } }),
  ];
  expect(exportCaveats(someGradebook({ rows })).lateInFull).toEqual(
    ['Ada', 'Di', 'Ed'].map((name) => ({ name, titles: ['Raft leader election'] })),
  );
});

test('all five files hold a former member’s points, with their decimals and an exact total', async () => {
  const grades = [grade(raft, { points: 16.67 }), grade(etcd, { points: 0.1 })];
  const gradebook = someGradebook({ rows: [{ ...zoe, left: true, grades }] });
  for (const layout of [canvasCsv, moodleCsv, brightspaceCsv]) expect(layout(gradebook)).toMatch(/,16\.67,0\.1[,\r]/);
  expect(plainCsv(gradebook)).toContain(',16.77,left,16.67,,yes,0.1,');
  const [, cells] = await readSheet(Buffer.from(await plainWorkbook(gradebook)));
  expect(cells!.filter((cell) => typeof cell === 'number')).toEqual([16.77, 16.67, 0.1]);
});
