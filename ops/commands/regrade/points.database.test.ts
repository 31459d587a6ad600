// @slow
/** What a regrade does to grades. Its judge is scripted: regrade.database.test.ts has the real one. */
import { randomUUID } from 'node:crypto';
import { beforeEach, expect, it, vi } from 'vitest';
import SubmissionPage from '#app/(learn)/submissions/[id]/page.tsx';
import { changeWords } from '#app/(teach)/_changes/change-words.ts';
import { findKata } from '#content/catalogue.ts';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { type Verdict, verdictSchema } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { applyVerdicts } from '#domain/work/regrade/waiting.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { selectOptionalCohortChanges } from '#server/cohorts/change/queries.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeExam } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { changedBy, findGains, type Report } from './regrade.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const kata = 'payments-on-redis';
const { title, stages: stageIds = [] } = findKata(kata)!;

const error = internalErrorVerdict({ id: '', kata });
const verdictWith = (fields: object): Verdict => verdictSchema.parse({ ...error, ...fields });
const withoutStages = verdictWith({ kind: 'crashed', error: 'An old error', suite: 'older' });
const pass = verdictWith({
  kind: 'passed',
  suite: 'passing',
  bonus: [],
  bonusViolations: [],
  sample: { nodes: 1, events: [] },
});
const stagesWith = (held: number) =>
  stageIds.map((id, index) => ({ id, title: id, outcome: index < held ? 'held' : 'broken' }));
const holding = (held: number): Verdict =>
  verdictWith({ kind: 'crashed', error: 'A new error', suite: `holding-${held}`, stages: stagesWith(held) });

let learner: Actor;
let attempt: string;
let cohort: string;

beforeEach(async () => {
  await database().conversation.deleteMany();
  await database().submission.deleteMany();
  learner = await someActor();
  attempt = (await started(learner, 'timed', startedAt, { kata })).id;
  cohort = await joined();
});

/** The id of a new cohort of the learner's, in which the kata's five stages earn 10 points. */
async function joined({ partial = true, archivedAt, leftAt }: Joining = {}): Promise<string> {
  const terms = { joinedAt: startedAt, sharesSince: startedAt, gradesStaySince: startedAt, leftAt };
  const { id } = await database().cohort.create({
    data: {
      name: 'Spring',
      joinCode: randomUUID(),
      archivedAt,
      assignments: { create: { kata, points: 10, partial } },
      memberships: { create: { accountId: learner.id, role: 'learner', ...terms } },
    },
  });
  return id;
}

interface Joining {
  partial?: boolean;
  archivedAt?: Date;
  leftAt?: Date;
}

async function stored(verdict: object, minutes = 5): Promise<string> {
  const { id } = await submitted(learner, after(startedAt, minuteMs), { kata });
  const createdAt = after(startedAt, minutes * minuteMs);
  await database().submission.update({ where: { id }, data: { state: 'done', verdict, createdAt } });
  return id;
}

const preview = (today: Verdict): Promise<Report> =>
  findGains({
    database: database(),
    judge: { grade: async () => today },
    katas: [kata],
    since: null,
    signal: new AbortController().signal,
    log: () => undefined,
  });

async function regrade(today: Verdict): Promise<Report> {
  const report = await preview(today);
  await applyVerdicts(unrestricted(database(), 'regrade'), changedBy(report));
  return report;
}

async function pointsIn(id: string): Promise<number> {
  const { learners } = await readGrades(asCohort(id));
  return learners.get(learner.id)!.grades.find((grade) => grade.kata === kata)!.points;
}

async function logOf(id: string): Promise<string[]> {
  const { page } = (await selectOptionalCohortChanges(await someActor(true), id))!;
  return page.changes.map((change) => changeWords(change, title));
}

const pageOf = async (id: string): Promise<string> =>
  (await readPage(SubmissionPage, learner, { params: { id } })).text;

it.each([
  ['supplied stages', withoutStages, holding(2), 0, 4],
  ['further stages', holding(1), holding(3), 2, 6],
  ['a settled error', error, holding(4), 0, 8],
  ['an added pass', holding(1), pass, 2, 10],
])('the preview, the grade and the cohort’s log agree on %s', async (_, was, today, from, to) => {
  await stored(was);
  await stored(was, 6);
  const effect = { cohort: { id: cohort }, learner: { email: learner.email }, kata, from, to, adjusted: false };
  expect((await preview(today)).points).toMatchObject([effect]);
  expect(await pointsIn(cohort)).toBe(from);

  await regrade(today);
  expect(await pointsIn(cohort)).toBe(to);
  expect(await regrade(today)).toMatchObject({ judged: 0, staged: [], points: [] });
  expect(await logOf(cohort)).toEqual([`Regraded ${title} from ${from} to ${to} points`]);
});

it('the preview counts a pass in an attempt that the learner gave up', async () => {
  const allOrNothing = await joined({ partial: false });
  await stored(withoutStages);
  const givenUp = { end: 'abandoned', endedAt: after(startedAt, 7 * minuteMs) } as const;
  await database().attempt.update({ where: { id: attempt }, data: givenUp });
  expect((await regrade(pass)).points).toMatchObject([{ to: 10 }, { to: 10 }]);
  expect(await pointsIn(allOrNothing)).toBe(10);
});

it('only the open cohorts that count the stages hear of them', async () => {
  const leftLater = await joined({ leftAt: after(startedAt, 9 * minuteMs) });
  await joined({ leftAt: after(startedAt, minuteMs) });
  await joined({ partial: false });
  await joined({ archivedAt: after(startedAt, 9 * minuteMs) });
  await stored(withoutStages);
  const { points } = await regrade(holding(2));
  expect(points.map((effect) => effect.cohort.id)).toEqual([cohort, leftLater]);
  expect(await database().change.count({ where: { aboutId: learner.id } })).toBe(2);
});

it('stages in overtime change no points', async () => {
  const id = await stored(withoutStages, 600);
  expect(await regrade(holding(2))).toMatchObject({ staged: [id], points: [] });
  expect(await pointsIn(cohort)).toBe(0);
});

it('an adjustment stands, and the preview and the log say so', async () => {
  await stored(withoutStages);
  await database().adjustment.create({
    data: {
      cohortId: cohort,
      accountId: learner.id,
      assignment: kata,
      points: 0,
      fraction: 0,
      reason: 'Copied',
      createdAt: startedAt,
    },
  });
  const { points } = await regrade(holding(2));
  expect(points).toMatchObject([{ from: 0, to: 0, adjusted: true, earned: { from: 0, to: 4 } }]);
  expect(await pointsIn(cohort)).toBe(0);
  expect(await logOf(cohort)).toEqual([`Regraded ${title} from 0 to 4 points, but the adjustment to 0 stands`]);
});

it('a failure that an earlier version rejudged still gets its stages', async () => {
  const id = await stored(withoutStages);
  const { suite, kind: outcome } = holding(2);
  await database().regrade.create({ data: { submissionId: id, suite, outcome, at: startedAt } });
  expect(await regrade(holding(2))).toMatchObject({ judged: 1, staged: [id] });
  expect(await pageOf(id)).toMatch(/For its stages\. The earlier verdict: .*An old error/);
});

it('later regrades raise points but never lower them, and keep the first verdict', async () => {
  const id = await stored(withoutStages);
  const points = [];
  for (const today of [holding(2), holding(1), holding(3), pass, holding(0)]) {
    await regrade(today);
    points.push(await pointsIn(cohort));
  }
  expect(points).toEqual([4, 4, 6, 10, 10]);
  const { earlierVerdict } = await database().regrade.findUniqueOrThrow({ where: { submissionId: id } });
  expect(earlierVerdict).toEqual(withoutStages);
});

it('a better verdict that a worker stores after the preview stays', async () => {
  const id = await stored(error);
  const report = await preview(holding(1));
  await database().submission.update({ where: { id }, data: { verdict: holding(3) as object } });
  expect(await applyVerdicts(unrestricted(database(), 'regrade'), changedBy(report))).toEqual({
    pass: 0,
    settled: 0,
    stages: 0,
  });
});

it('a verdict with a conversation on a step keeps all but its stages', async () => {
  const id = await stored(withoutStages);
  const comments = { create: { authorId: learner.id, text: 'Why here?', createdAt: startedAt } };
  await database().conversation.create({
    data: { cohortId: cohort, submissionId: id, execution: 'crash', step: 0, comments },
  });
  await regrade(holding(2));
  const { verdict } = await database().submission.findUniqueOrThrow({ where: { id } });
  expect(verdict).toEqual({ ...withoutStages, stages: stagesWith(2) });
  expect(await pointsIn(cohort)).toBe(4);
  expect(await pageOf(id)).toContain('Only the stages are new');
  expect(await preview(holding(2))).toMatchObject({ judged: 0, staged: [] });
});

it('a regrade raises an exam’s points, even after the standard’s limit and for a learner who never shared', async () => {
  await stored(error, 20);
  await storeExam(cohort, { number: 2, title: 'Midterm', points: 10, partial: true });
  const assignment = `${kata}--2`;
  const sitting = {
    examCohortId: cohort,
    assignment,
    sitting: 1,
    sessionId: randomUUID(),
    standardDeadlineAt: startedAt,
  };
  await database().attempt.update({ where: { id: attempt }, data: sitting });
  await database().membership.updateMany({ where: { cohortId: cohort }, data: { sharesSince: null } });
  expect((await regrade(holding(3))).points).toMatchObject([{ assignment, kata, title: 'Midterm', from: 0, to: 6 }]);
  const { grades } = (await readGrades(asCohort(cohort))).learners.get(learner.id)!;
  expect(grades.find((grade) => grade.assignment === assignment)!.points).toBe(6);
  expect((await logOf(cohort)).join()).toMatch(/Midterm.* from 0 to 6/);
});
