/** The page for one learner: who may open it, and whether its figures match the work. */
import { randomUUID } from 'node:crypto';
import { beforeAll, describe, expect, it } from 'vitest';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectLearnerSheet, type LearnerSheet } from './sheet.ts';

withServerDatabase();

const kata = 'raft-election';
const rule = 'one-vote-per-term';
const minute = (count: number): Date => new Date(Date.now() - (60 - count) * 60_000);

const trace = { nodes: 1, events: [] };
const counterexample = { seed: 1, schedule: [], violatedAt: 0, causes: [], shrunkFrom: 0, trace };
const violation = (invariant: string) => ({
  invariant,
  bonus: false,
  message: 'It votes twice.',
  line: 2,
  counterexample,
});
const failed = (...rules: string[]) => ({
  ...internalErrorVerdict({ id: '', kata }),
  kind: 'failed',
  violations: rules.map(violation),
});

let instructor: Actor;
let learner: Actor;
let cohort: string;

beforeAll(async () => {
  instructor = await someActor();
  learner = await someActor();
  const learns = { accountId: learner.id, role: 'learner', sharesSince: new Date() } as const;
  const { id } = await database().cohort.create({
    data: {
      name: 'Systems',
      joinCode: randomUUID(),
      memberships: { create: [{ accountId: instructor.id, role: 'instructor' }, learns] },
    },
  });
  cohort = id;
  const accountId = learner.id;
  const solution = { kata, language: 'typescript', source: Buffer.from('a\nb') };
  const timed = (from: number, to: number) =>
    ({ kata, mode: 'timed', startedAt: minute(from), deadlineAt: minute(to) }) as const;
  const ended = { ...timed(0, 30), endedAt: minute(30), end: 'expired' } as const;
  const first = await someAttempt(database(), accountId, ended);
  const second = await someAttempt(database(), accountId, timed(31, 91));
  const submit = (attemptId: string, at: number, verdict: object) =>
    database().submission.create({
      data: { accountId, attemptId, ...solution, verdict, state: 'done', createdAt: minute(at) },
    });
  await submit(first.id, 10, failed(rule, 'no-panic'));
  await submit(first.id, 20, failed(rule));
  await submit(second.id, 40, failed(rule));
  await submit(second.id, 50, failed(rule, 'no-panic'));
  await database().grant.create({
    data: { attemptId: second.id, minutes: 5, grantedById: instructor.id, grantedAt: minute(45) },
  });
  await database().hintUse.create({ data: { attemptId: second.id, hint: 1, openedAt: minute(41) } });
  const text = Buffer.from(JSON.stringify({ sentence: 'A majority shares a node with every other.' }));
  await database().writing.create({
    data: { accountId, kind: 'explanation', kata, words: 8, complete: true, createdAt: minute(5), text },
  });
});

const sheetFor = async (actor: Actor, of = learner, place = cohort): Promise<LearnerSheet | null> => {
  const found = await selectOptionalPlace(actor, place, of.id);
  return found && selectLearnerSheet(actor, found);
};

const change = (data: { leftAt?: Date | null; sharesSince?: Date | null }) =>
  database().membership.updateMany({ where: { cohortId: cohort, accountId: learner.id }, data });

describe('a learner’s page', () => {
  it('a learner’s page lists every attempt and submission, with the rules that each broke', async () => {
    const { attempts } = (await sheetFor(instructor))!;
    const submissions = attempts.flatMap((attempt) => attempt.submissions);
    expect(attempts).toHaveLength(await database().attempt.count({ where: { accountId: learner.id } }));
    expect(submissions).toHaveLength(await database().submission.count({ where: { accountId: learner.id } }));
    const [{ broken }] = await database().$queryRaw<[{ broken: number }]>`
      select count(*)::int as broken from "Submission" s
      where "accountId" = ${learner.id}::uuid and exists (
        select from jsonb_array_elements(s.verdict->'violations') v where v->>'invariant' = ${rule})`;
    expect(submissions.filter(({ rules }) => rules.includes(rule))).toHaveLength(broken);
    expect(attempts[0]).toMatchObject({ granted: [{ minutes: 5 }], hints: [{ hint: 1 }], submissions: [{}, {}] });
  });

  it('a learner’s page shows the last submission that broke the rule they are stuck on', async () => {
    const { stuck, trouble } = (await sheetFor(instructor))!.work!;
    expect(stuck[0]?.mark).toBe('4 tries, same rule');
    expect(trouble).toMatchObject({ rule, alike: 4, judged: 4, source: 'a\nb', line: 2, shown: { kind: 'violation' } });
  });

  it('a learner sees the same page about themselves as their instructor', async () => {
    const own = await sheetFor(learner);
    expect(own).toMatchObject({ attempts: [{}, {}], writings: [{}], work: { trouble: { rule } } });
  });

  it('other users cannot open a learner’s page', async () => {
    expect(await sheetFor(await someActor())).toBeNull();
    expect(await sheetFor(instructor, await someActor())).toBeNull();
    expect(await sheetFor(instructor, learner, 'nothing')).toBeNull();
    expect(await sheetFor(instructor, instructor)).toBeNull();
  });

  it('a learner’s page is gone once they have left, and while the cohort is archived', async () => {
    await change({ leftAt: new Date() });
    expect(await sheetFor(instructor)).toBeNull();
    await change({ leftAt: null });
    await database().cohort.update({ where: { id: cohort }, data: { archivedAt: new Date() } });
    expect(await sheetFor(instructor)).toBeNull();
    await database().cohort.update({ where: { id: cohort }, data: { archivedAt: null } });
    expect(await sheetFor(instructor)).not.toBeNull();
  });
});

describe('a learner who does not share', () => {
  it('an instructor sees only the open attempt and texts of a learner who does not share', async () => {
    await change({ sharesSince: null });
    const sheet = (await sheetFor(instructor))!;
    expect(sheet).toMatchObject({ work: null, attempts: [{ end: null, submissions: [] }], writings: [{}] });
    expect(sheet.attempts).toHaveLength(1);
  });

  it('an operator sees only the open attempt of a learner who does not share', async () => {
    expect(await sheetFor(await someActor(true))).toMatchObject({ work: null, attempts: [{}], writings: [] });
  });
});
