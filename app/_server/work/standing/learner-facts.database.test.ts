/** The site keeps learners' rows between requests. No change to them may go unseen. */
import { expect, it } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import { listLearnerFacts } from '#domain/work/standing/activity.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { bytes, now, violation } from './testing/random-history.ts';

withServerDatabase();

const kata = 'raft-election';
const later = (minutes: number) => new Date(now.getTime() + minutes * minuteMs);

async function learnerWith(verdicts: object[]) {
  const { id: accountId } = await someActor();
  const memberships = { create: { accountId, role: 'learner', sharesSince: now } } as const;
  const cohort = await database().cohort.create({ data: { name: 'Spring', joinCode: accountId, memberships } });
  const times = { startedAt: now, deadlineAt: later(60) };
  const { id: attemptId } = await database().attempt.create({
    data: { accountId, kata, mode: 'timed', number: 1, contentHash: '', ...times },
  });
  const own = { accountId, kata, attemptId, language: 'typescript', source: bytes({}), state: 'done' } as const;
  const data = verdicts.map((verdict, index) => ({ ...own, verdict, createdAt: later(index) }));
  await database().submission.createMany({ data });
  return { accountId, facts: async () => (await listLearnerFacts(asCohort(cohort.id), [accountId])).get(accountId)! };
}

it('the board reuses an unchanged learner’s work, and sees a regrade, an attempt’s end and a deletion', async () => {
  const { accountId, facts } = await learnerWith([{ kind: 'failed', violations: [violation('one-leader')] }]);
  const first = await facts();
  const again = await facts();
  expect(again.work).toBe(first.work);
  expect(again.katas).toBe(first.katas);

  const { id } = await database().submission.findFirstOrThrow({ where: { accountId } });
  await database().regrade.create({ data: { submissionId: id, suite: '', at: now, outcome: 'passed' } });
  await facts();
  await database().submission.update({
    where: { id },
    data: { verdict: { kind: 'passed' }, regrade: { update: { addedAt: now } } },
  });
  expect(await facts()).toMatchObject({
    katas: [{ tries: [{ outcome: 'passed' }] }],
    work: [{ attempt: { end: null } }],
  });
  await database().attempt.updateMany({ where: { accountId }, data: { end: 'abandoned', endedAt: later(5) } });
  expect((await facts()).work).toMatchObject([{ attempt: { end: 'abandoned' } }]);
  await database().submission.deleteMany({ where: { accountId } });
  expect(await facts()).toMatchObject({ katas: [], work: [] });
});

it('the board sees a verdict arrive, and a text’s review', async () => {
  const { accountId, facts } = await learnerWith([{ kind: 'failed', violations: [violation('one-leader')] }]);
  const { attemptId, source } = await database().submission.findFirstOrThrow({ where: { accountId } });
  const { id } = await database().submission.create({
    data: { accountId, attemptId, kata, source, language: 'python', createdAt: later(9) },
  });
  expect((await facts()).katas[0]!.tries).toHaveLength(1);
  await database().submission.update({ where: { id }, data: { state: 'done', verdict: { kind: 'crashed' } } });
  expect((await facts()).katas[0]!.tries).toHaveLength(2);

  const { id: writingId } = await database().writing.create({
    data: { accountId, kata, kind: 'explanation', text: source, words: 9, complete: true, createdAt: now },
  });
  expect((await facts()).work).toMatchObject([{ review: { kind: 'waiting' } }]);
  const marked = { selfAssessed: true, marks: {}, remarks: [], reasons: 'Too vague.', createdAt: now };
  await database().review.create({ data: { writingId, reviewerId: accountId, outcome: 'returned', ...marked } });
  expect((await facts()).work).toMatchObject([{ review: { kind: 'returned' } }]);
});

it('the board tells apart tries that differ only in broken rules, stages or rules that held', async () => {
  const failed = (rule: string, outcomes: string[], held: string) => ({
    kind: 'failed',
    violations: [violation(rule)],
    stages: outcomes.map((outcome) => ({ outcome })),
    rules: [{ id: held, outcome: 'held' }],
  });
  const { facts } = await learnerWith([
    failed('a', ['held', 'not-started'], 'x'),
    failed('b', ['held', 'not-started'], 'x'),
    failed('a', ['not-started', 'not-started'], 'x'),
    failed('a', ['held', 'not-started'], 'y'),
  ]);
  const { tries } = (await facts()).katas[0]!;
  expect(tries.map(({ rules, progress }) => [rules, progress?.held, progress?.heldRules].join())).toEqual([
    'a,1,x',
    'b,1,x',
    'a,0,x',
    'a,1,y',
  ]);
});

it('the board tells apart tries that differ only in their stages’ ids or the rule that they open with', async () => {
  const failed = (id: string, first: object, second: object) => ({
    kind: 'failed',
    violations: [
      { ...violation('a'), ...first },
      { ...violation('b'), ...second },
    ],
    stages: [{ id, outcome: 'broken' }],
  });
  const { facts } = await learnerWith([
    failed('x', {}, {}),
    failed('y', {}, {}),
    failed('x', {}, { harm: true }),
    failed('x', { lead: true }, { harm: true }),
  ]);
  const { tries } = (await facts()).katas[0]!;
  expect(tries.map(({ rules, stages }) => [stages![0]!.id, rules].join())).toEqual([
    'x,a,b',
    'y,a,b',
    'x,b,a',
    'x,a,b',
  ]);
});

it('a recent save to an earlier attempt counts as activity', async () => {
  const { accountId, facts } = await learnerWith([]);
  const { id: attemptId } = await database().attempt.findFirstOrThrow({ where: { accountId } });
  await database().attempt.update({ where: { id: attemptId }, data: { end: 'expired', endedAt: later(60) } });
  await database().attempt.create({
    data: { accountId, kata: 'logical-clocks', mode: 'practice', number: 1, contentHash: '', startedAt: later(70) },
  });
  expect((await facts()).seenAt).toEqual(later(70));
  await database().draft.create({
    data: { attemptId, revision: 1, tab: attemptId, source: bytes({}), savedAt: later(80) },
  });
  expect((await facts()).seenAt).toEqual(later(80));
});
