/** Homework without a clock, late credit and exemptions, from the instructor's form to every export. @slow */
import Papa from 'papaparse';
import { readSheet } from 'read-excel-file/node';
import { expect, test, vi } from 'vitest';
import RootPage from '#app/(learn)/(home)/page.tsx';
import { findKata } from '#content/catalogue.ts';
import type { Terms } from '#content/course/terms.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { editorOf } from '#server/cohorts/assignment/testing/editor.ts';
import { listPlaces } from '#server/cohorts/cohort/agreement.ts';
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { selectNextStep, selectProgress } from '#server/work/standing/progress.ts';
import { undo } from '../adjustment/adjust.ts';
import { adjustAs } from '../adjustment/testing/adjusting.ts';
import { exportCaveats } from './caveats.ts';
import { selectCohortFile } from './files.ts';
import { isGraded } from './gradebook.ts';
import { selectGradebook } from './select-gradebook.ts';
import { someExamTerm } from './testing/exam-term.ts';
import { etcd, raft, someTerm } from './testing/term.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

withServerDatabase();

const window = { opens: '2020-10-01T09:00', due: '2020-10-15T23:59', closes: '2020-10-22T23:59' };
const october = (day: number) => new Date(Date.UTC(2020, 9, day, 12));

/** Besides etcd's 5 points, it has only new homework for 20, which is due on 15 October. */
async function termWith(terms: Partial<Terms> = {}, kata = raft) {
  const term = await someTerm();
  const { cohortId, instructor } = term;
  const editor = editorOf(cohortId, instructor);
  await database().assignment.updateMany({ where: { cohortId, kata: raft }, data: { isSet: false } });
  expect(await editor.add(kata, { title: 'Week 2', points: 20, ...window, ...terms })).toMatchObject({ kind: 'done' });
  const assignment = `${kata}--2`;
  async function gradebook() {
    const found = await selectGradebook(instructor, cohortId);
    if (found.kind === 'refused') throw new Error(found.message);
    return found.gradebook;
  }
  async function bytes(name: string) {
    const file = await selectCohortFile(instructor, cohortId, name);
    if (file === null || 'message' in file) throw new Error(`${name} was refused`);
    return Buffer.from(await new Response(file.body).arrayBuffer());
  }
  return {
    ...term,
    editor,
    assignment,
    gradebook,
    bytes,
    /** By name. */
    points: async () =>
      (await gradebook()).rows
        .filter(isGraded)
        .map(({ grades }) => grades.find(({ title }) => title === 'Week 2')!.points),
    async column(file: string, heading: string) {
      const [head, ...rows] = Papa.parse<string[]>(String(await bytes(file)).trim()).data;
      const index = head!.findIndex((one) => one.startsWith(heading));
      return rows.filter(([first]) => first !== 'Points Possible').map((row) => row[index]);
    },
  };
}

function holding(held: number): Verdict {
  const stages = findKata(raft)!.stages!.map(
    (id, index) => ({ id, title: id, outcome: index < held ? 'held' : 'broken' }) as const,
  );
  return { ...failure, stages };
}

/** Submits each verdict on its day of October, in one practice that began in September. */
async function practise(learner: Actor, verdicts: Record<number, Verdict>, kata = raft) {
  const attempt = await pastAttempt(learner, { kata, ...untimed, startedAt: october(-5), endedAt: null, end: null });
  for (const [day, verdict] of Object.entries(verdicts))
    await judged(attempt, 0, verdict, { createdAt: october(Number(day)) });
}

const homeOn = async (day: number, learner: Actor) =>
  (await withClock(october(day), () => readPage(RootPage, learner))).text;

test('a pass in practice or overtime earns as much as a timed one, unless the homework is against the clock', async () => {
  const term = await termWith();
  await practise(await term.member('Honest'), { 10: pass });
  const timed = {
    kata: raft,
    startedAt: october(14),
    deadlineAt: new Date(+october(14) + 600_000),
    endedAt: october(15),
  };
  await judged(await pastAttempt(await term.member('Overtime'), { ...timed, end: 'expired' }), 30, pass);
  await judged(await pastAttempt(await term.member('Paster'), timed), 0, pass);
  expect(await term.points()).toEqual([20, 20, 20]);

  const answer = await term.editor.change(term.assignment, { timed: true });
  expect(JSON.stringify(answer)).toMatch(/Honest.*Overtime/);
  expect(await term.points()).toEqual([20, 20, 20]);
  await term.editor.change(term.assignment, { timed: true }, 'preview' in answer ? answer.preview : undefined);
  expect(await term.points()).toEqual([0, 0, 20]);
});

test('the opening applies to each submission, however long its practice has been open', async () => {
  const term = await termWith({ partial: true });
  await practise(await term.member('Again'), { 0: pass, 3: pass });
  const early = await term.member('Early');
  await practise(early, { 0: pass });
  await practise(await term.member('Stages again'), { 0: holding(2), 3: holding(2) });
  await practise(await term.member('Too late'), { 3: holding(1), 23: pass });
  expect(await term.points()).toEqual([20, 0, 8, 4]);
  expect(await homeOn(4, early)).toContain(
    'Work that you submitted before the opening doesn’t count. Submit it again.',
  );
});

test.each(['logical-clocks', 'idempotent-payments', 'quorum-register'])(
  'one pass earns new homework on %s, and home speaks of points instead of the standard',
  async (kata) => {
    const term = await someTerm();
    await database().assignment.updateMany({ where: { cohortId: term.cohortId }, data: { isSet: false } });
    await editorOf(term.cohortId, term.instructor).add(kata, { title: 'Week 1', points: 20, ...window });
    const learner = await term.member('Ada');
    expect(await withClock(october(15), () => selectNextStep(learner))).toMatchObject({
      text: 'For your points, you need a pass. Practice counts.',
      href: `/katas/${kata}?start=practice`,
    });
    await practise(learner, { 15: pass }, kata);
    const home = await homeOn(16, learner);
    expect(home).toContain('20 of 20 points');
    expect(home).not.toMatch(/standard|requirement/i);
    expect((await selectProgress(learner)).standing.met).toBe(0);
  },
);

async function withLateLearners(terms: Partial<Terms>) {
  const term = await termWith({ partial: true, ...terms });
  const improver = await term.member('Ada');
  await practise(improver, { 14: holding(2), 18: pass });
  await practise(await term.member('Ben'), { 18: pass });
  await practise(await term.member('Cy'), { 18: holding(4) });
  await practise(await term.member('Di'), { 14: holding(4), 18: holding(4) });
  await practise(await term.member('Ed'), { 15: pass, 18: pass });
  return { ...term, improver };
}

test('without a percentage, the export names everybody who gained points late', async () => {
  const term = await withLateLearners({});
  expect(await term.points()).toEqual([20, 20, 16, 16, 20]);
  expect(exportCaveats(await term.gradebook()).lateInFull.map(({ name }) => name)).toEqual(['Ada', 'Ben', 'Cy']);
});

test('late work earns its percentage of what it gained, in every export, and the learner sees the sum', async () => {
  const term = await withLateLearners({ latePercent: 75 });
  const expected = [17, 15, 12, 16, 20];
  expect(exportCaveats(await term.gradebook()).lateInFull).toEqual([]);
  expect(await homeOn(19, term.improver)).toContain(
    'That is 8 points on time + 75% of 12 gained late. 17 of 20 points',
  );
  const rows = await (await clientOf(term.instructor, 'read')).all(`/cohorts/${term.cohortId}/gradebook`);
  expect(rows.find(({ name }) => name === 'Ada')).toMatchObject({
    total: 17,
    furtherGrades: [{ points: 17, earned: 17, lateness: 'late', late: { onTime: 8, gained: 12, percent: 75 } }],
  });

  await database().membership.updateMany({
    where: { cohortId: term.cohortId, role: 'learner' },
    data: { gradesStaySince: october(1) },
  });
  await archiveCohort(term.instructor, term.cohortId, true);
  expect((await term.column('gradebook.csv', 'raft_election__2_points')).map(Number)).toEqual(expected);
  expect((await term.column('gradebook.csv', 'note'))[0]).toBe('Week 2: 8 points on time + 75% of 12 gained late');
  for (const platform of ['canvas', 'moodle', 'brightspace'])
    expect((await term.column(`gradebook-${platform}.csv`, 'Week 2')).map(Number)).toEqual(expected);
});

test('a learner’s own due time decides what is late', async () => {
  const { cohortId, assignment, improver, points } = await withLateLearners({ latePercent: 0 });
  expect(await points()).toEqual([8, 0, 0, 16, 20]);
  await database().otherWindow.create({
    data: { cohortId, assignment, accountId: improver.id, due: '2020-10-18T23:59' },
  });
  expect(await points()).toEqual([20, 0, 0, 16, 20]);
});

test('an exemption leaves the total and its maximum, and no export holds a 0 for it', async () => {
  const term = await termWith();
  const { instructor, cohortId, assignment } = term;
  const sick = await term.member('Ada', { gradesStaySince: october(1) });
  await term.member('Ben', { gradesStaySince: october(1) });
  await adjustAs(instructor, cohortId, [sick], { assignment: etcd, points: '4' });
  expect(await adjustAs(instructor, cohortId, [sick], { assignment, points: null, reason: 'Ill.' })).toEqual({
    kind: 'done',
  });

  const home = await homeOn(30, sick);
  expect(home).toContain('4 of 5 points');
  expect(home).toContain('exempt from this assignment, so it doesn’t count towards your total. Reason: “Ill.”');
  expect(home).not.toMatch(/overdue|closed/i);
  expect(exportCaveats(await term.gradebook()).exempt).toEqual([{ name: 'Ada', titles: ['Week 2'] }]);
  const rows = await (await clientOf(instructor, 'read')).all(`/cohorts/${cohortId}/gradebook`);
  expect(rows.find(({ name }) => name === 'Ada')).toMatchObject({
    total: null,
    ownTotal: { points: 4, outOf: 5 },
    furtherGrades: [],
    furtherWithheld: [{ assignment, why: 'exempt' }],
  });

  for (const isArchived of [false, true]) {
    if (isArchived) await archiveCohort(instructor, cohortId, true);
    expect(await term.column('gradebook.csv', 'raft_election__2_points')).toEqual(['', '0']);
    expect(await term.column('gradebook.csv', 'raft_election__2_late')).toEqual(['no', 'yes']);
    expect(await term.column('gradebook.csv', 'total')).toEqual(['4', '0']);
    expect(await term.column('gradebook.csv', 'points_possible')).toEqual(['5', '25']);
    expect(await term.column('gradebook-canvas.csv', 'Week 2')).toEqual(['EX', '0']);
    expect(await term.column('gradebook-moodle.csv', 'Week 2')).toEqual(['-', '0']);
    expect(await term.column('gradebook-brightspace.csv', 'Week 2')).toEqual(['', '0']);
    const sheet = await readSheet(await term.bytes('gradebook.xlsx'));
    expect(sheet.map((row) => row.at(-1))).toEqual(['Possible\nafter exemptions', 5, 25]);
  }
  expect((await listPlaces(sick))[0]!.finalGrades).toMatchObject([{ points: 4, outOf: 5 }]);
});

test('later points replace an exemption, and undoing them brings it back', async () => {
  const term = await termWith();
  const { instructor, cohortId: cohort, assignment } = term;
  const learner = await term.member('Ada');
  await practise(learner, { 10: pass });
  const cell = async () => (await term.column('gradebook.csv', 'raft_election__2_points'))[0];
  await adjustAs(instructor, cohort, [learner], { assignment, points: null });
  await adjustAs(instructor, cohort, [learner], { assignment, points: '7' });
  const cells = [await cell()];
  for (const { id } of await database().adjustment.findMany({
    where: { cohortId: cohort },
    orderBy: { createdAt: 'desc' },
  })) {
    await undo(instructor, { cohort, assignment, adjustments: [id] });
    cells.push(await cell());
  }
  expect(cells).toEqual(['7', '', '20']);
});

test('an exam closes no kata to an exempt learner, who is not absent from it', async () => {
  const term = await someExamTerm();
  const learner = await term.member('Ada');
  const closed = async () => (await selectProgress(learner, examMinute(5))).course.closed;
  expect(await closed()).toContain(examKata);
  await adjustAs(term.instructor, term.cohortId, [learner], { assignment: examKata, points: null });
  expect(await closed()).toEqual([]);
  const { data } = Papa.parse(await (await term.file('gradebook.csv')).text(), { header: true });
  expect(data[0]).toMatchObject({ payments_on_redis_points: '', total: '0', points_possible: '5' });
  const found = await selectGradebook(term.instructor, term.cohortId);
  expect(found.kind === 'refused' || exportCaveats(found.gradebook).absent).toEqual([]);
});
