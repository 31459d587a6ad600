import Papa from 'papaparse';
import { readSheet } from 'read-excel-file/node';
import { expect, test } from 'vitest';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { withClock } from '#domain/clock.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { listPlaces } from '#server/cohorts/cohort/agreement.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import { asCohort } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, storeExam } from '#server/testing/exam.ts';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { adjustAs } from '../adjustment/testing/adjusting.ts';
import { exportCaveats, previewArchiving } from './caveats.ts';
import { selectGradebook } from './select-gradebook.ts';
import { holding, someExamTerm } from './testing/exam-term.ts';
import { etcd } from './testing/term.ts';

withServerDatabase();

type Term = Awaited<ReturnType<typeof someExamTerm>>;

const queued = { state: 'queued', verdict: Prisma.DbNull } as const;
const error = internalErrorVerdict({ id: '', kata: examKata });
const examPoints = 'payments_on_redis_points';
const homeworkPoints = 'election_on_etcd_points';

/** The first column whose heading starts so. */
async function columnIn(term: Term, file: string, heading: string): Promise<string[]> {
  const [head, ...rows] = Papa.parse<string[]>((await (await term.file(file)).text()).trim()).data;
  const index = head!.findIndex((one) => one.startsWith(heading));
  return rows.map((row) => row[index]!);
}

async function apiRowsOf({ instructor, cohortId }: Term) {
  const rows = await (await clientOf(instructor, 'read')).all(`/cohorts/${cohortId}/gradebook`);
  return rows.toSorted((one, other) => one.name.localeCompare(other.name));
}

test('no file and no answer gives a figure that may still rise, and the export warns of each', async () => {
  const term = await someExamTerm();
  const waiting = await term.sit(await term.member('Ada'));
  await judged(waiting, 10, holding(2));
  await judged(waiting, 30, pass, queued);
  await judged(await term.sit(await term.member('Ben')), 10, error);
  await term.sit(await term.member('Cy'), { endedAt: null, end: null });
  await term.member('Di', { extraMinutes: 15 });
  await term.member('Ed');
  await judged(await term.sit(await term.member('Flo')), 10, holding(3));

  await withClock(examMinute(70), async () => {
    const figures = ['', '', '', '', '0', '24'];
    const title = 'Idempotent payments on Redis';
    expect(await columnIn(term, 'gradebook.csv', examPoints)).toEqual(figures);
    expect(await columnIn(term, 'gradebook.csv', 'total')).toEqual(figures);
    expect((await columnIn(term, 'gradebook.csv', 'note')).map((note) => note.replace(`${title}: `, ''))).toEqual([
      'awaiting a verdict',
      'not judged because of an internal error',
      'exam in progress',
      'can still sit the exam',
      'absent',
      '',
    ]);
    expect(await columnIn(term, 'gradebook-canvas.csv', title)).toEqual(['40', ...figures]);
    expect(await columnIn(term, 'gradebook-brightspace.csv', title)).toEqual(figures);
    expect(await columnIn(term, 'gradebook-moodle.csv', title)).toEqual(figures.map((one) => one || '-'));
    const [, ...sheet] = await readSheet(Buffer.from(await (await term.file('gradebook.xlsx')).arrayBuffer()));
    expect(sheet.map((row) => row.at(-3))).toEqual([null, null, null, null, 0, 24]);
    expect(await apiRowsOf(term)).toMatchObject([
      ...['verdict', 'our-error', 'attempt', 'window'].map((why) => ({
        ungraded: 'pending',
        total: null,
        grades: null,
        withheld: [{ kata: examKata, why }],
        otherGrades: [{ kata: etcd }],
      })),
      { total: 0, grades: [{}, { lateness: 'not-late', exam: { state: 'missed' } }] },
      { total: 24 },
    ]);
    const found = await selectGradebook(term.instructor, term.cohortId);
    expect(found.kind === 'found' && exportCaveats(found.gradebook)).toMatchObject({
      awaitingVerdict: [{ name: 'Ada' }],
      hitByError: [{ name: 'Ben' }],
      stillExamined: [{ name: 'Cy' }, { name: 'Di' }],
      absent: [{ name: 'Ed' }],
    });
    await archiveCohort(term.instructor, term.cohortId, true);
    expect(await columnIn(term, 'gradebook.csv', examPoints)).toEqual(figures);
  });
});

test('a further exam has fields and columns of its own, and released clients get a total only with all the grades', async () => {
  const term = await someExamTerm();
  const assignment = `${etcd}--2`;
  await database().assignment.updateMany({
    where: { cohortId: term.cohortId, kata: examKata },
    data: { isSet: false },
  });
  await storeExam(term.cohortId, { kata: etcd, number: 2, title: 'Midterm' });
  const ada = await term.member('Ada', { gradesStaySince: new Date(0) });
  await judged(await pastAttempt(ada, { kata: etcd }), 5, pass);
  const id = await judged(await term.sit(ada, { kata: etcd, assignment }), 10, pass, queued);
  const client = await clientOf(term.instructor, 'read');
  const answer = async () => (await client.ask(`/cohorts/${term.cohortId}/gradebook`)).body;

  const first = [{ assignment: etcd, kata: etcd, points: 5 }];
  const { katas, assignments, items } = await answer();
  expect(katas).toEqual([{ kata: etcd, points: 5 }]);
  expect(assignments).toEqual([
    { ...first[0], title: 'Leader election on etcd', kataName: null },
    { assignment, kata: etcd, title: 'Midterm', points: 40, kataName: null },
  ]);
  const waiting = { ungraded: 'pending', total: null, grades: null, withheld: [], otherGrades: first };
  expect(items).toMatchObject([{ ...waiting, furtherGrades: [], furtherWithheld: [{ assignment, why: 'verdict' }] }]);

  await database().submission.update({ where: { id }, data: { state: 'done', verdict: pass } });
  const live = await answer();
  const window = { opensAt: examMinute(0).toISOString(), closesAt: examMinute(60).toISOString() };
  const furtherGrades = [{ assignment, title: 'Midterm', points: 40, ...window }];
  expect(live.items).toMatchObject([{ ungraded: null, total: 45, grades: first, furtherGrades, furtherWithheld: [] }]);
  for (const file of ['attempts.csv', 'submissions.csv'])
    expect((await columnIn(term, file, 'exam_assignment')).toSorted()).toEqual(['', assignment]);
  await archiveCohort(term.instructor, term.cohortId, true);
  expect(await answer()).toEqual(live);
});

test('neither waiting homework nor a later exam holds a total back, but a platform gets no 0 for them', async () => {
  const term = await someExamTerm();
  const id = await judged(await pastAttempt(await term.member('Ada'), { kata: etcd }), 5, pass, queued);
  const cells = () =>
    withClock(examMinute(-1), () =>
      Promise.all([homeworkPoints, examPoints, 'total'].map((heading) => columnIn(term, 'gradebook.csv', heading))),
    );
  expect(await cells()).toEqual([['0'], [''], ['0']]);
  expect(await columnIn(term, 'gradebook.csv', 'note')).toEqual([expect.stringContaining('awaiting a verdict')]);
  expect(await columnIn(term, 'gradebook-moodle.csv', 'Leader election on etcd')).toEqual(['-']);
  expect(await apiRowsOf(term)).toMatchObject([{ ungraded: null, total: 0 }]);
  await database().submission.update({ where: { id }, data: { state: 'done', verdict: pass } });
  expect(await cells()).toEqual([['5'], [''], ['5']]);
});

test.for<[string, object]>([
  ['never agreed to share', { sharesSince: null }],
  ['left during it, on the earlier terms', { leftAt: examMinute(5) }],
])('a cohort keeps only the exam of a learner who %s', async ([, terms]) => {
  const term = await someExamTerm();
  const { instructor, cohortId } = term;
  const ada = await term.member('Ada', terms);
  await judged(await pastAttempt(ada, { kata: etcd }), 5, pass);
  await judged(await pastAttempt(ada, { kata: examKata }), 5, pass);
  const submission = await judged(await term.sit(ada), 10, holding(3));
  expect(await apiRowsOf(term)).toMatchObject([{ grades: null, otherGrades: [{ kata: examKata, points: 24 }] }]);
  expect(await columnIn(term, 'attempts.csv', 'exam_sitting')).toEqual(['1']);
  expect(await columnIn(term, 'submissions.csv', 'submission_id')).toEqual([submission]);
  expect(await columnIn(term, 'matrix.csv', 'election_on_etcd_passed')).not.toContain('true');

  const adjust = async (typed: object) => (await adjustAs(instructor, cohortId, [ada], typed)).kind;
  expect(await adjust({ assignment: etcd, points: '1' })).toBe('refused');
  expect(await adjust({ assignment: examKata, points: '30' })).toBe('done');
  await archiveCohort(instructor, cohortId, true);
  expect(await columnIn(term, 'gradebook.csv', examPoints)).toEqual(['30']);
  expect(await columnIn(term, 'gradebook.csv', homeworkPoints)).toEqual(['']);
});

test('another cohort counts a sitting only as an ordinary attempt, and sees a moved deadline at once', async () => {
  const term = await someExamTerm();
  const other = await someExamTerm();
  const { cohortId } = other;
  const ada = await term.member('Ada');
  await database().membership.create({
    data: { cohortId, accountId: ada.id, role: 'learner', sharesSince: examMinute(0) },
  });
  const sitting = await term.sit(ada, { deadlineAt: examMinute(90), standardDeadlineAt: examMinute(30) });
  await judged(sitting, 10, holding(2));
  await judged(sitting, 50, pass);
  const pointsIn = async (id: string) => (await readGrades(asCohort(id))).learners.get(ada.id)!.grades[1]!.points;
  expect(await pointsIn(term.cohortId)).toBe(40);
  expect(await pointsIn(cohortId)).toBe(0);
  expect(await columnIn(other, 'attempts.csv', 'exam_sitting')).toEqual(['']);
  await database().assignment.updateMany({ where: { cohortId }, data: { examMinutes: null } });
  expect(await pointsIn(cohortId)).toBe(16);
  await database().attempt.update({ where: { id: sitting.id }, data: { standardDeadlineAt: examMinute(60) } });
  expect(await pointsIn(cohortId)).toBe(40);
});

test('homework keeps its final grade despite an earlier internal error', async () => {
  const { cohortId, instructor, member } = await someExamTerm();
  await database().assignment.updateMany({ where: { cohortId }, data: { examMinutes: null } });
  const ada = await member('Ada', { gradesStaySince: new Date(0) });
  const attempt = await pastAttempt(ada, { kata: examKata });
  await judged(attempt, 3, error);
  await judged(attempt, 5, holding(4));
  expect(await previewArchiving(instructor, cohortId, true)).toMatchObject({ pending: [] });
  await archiveCohort(instructor, cohortId, true);
  expect(await listPlaces(ada)).toMatchObject([{ finalGrades: [{ points: 32 }, { points: 0 }] }]);
});
