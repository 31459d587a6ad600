import { expect, test } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { violation } from '../standing/testing/random-history.ts';
import { selectSolutions } from './queries.ts';

withServerDatabase();

const kata = findKata('election-on-zookeeper')!;
let seconds = 0;

/** An ended practice attempt. Each list holds the rules that one submission broke, so an empty one is a pass. */
async function practise({ id: accountId }: Actor, slug: string, ...submissions: string[][]): Promise<void> {
  const attempt = await someAttempt(database(), accountId, { kata: slug, endedAt: new Date(), end: 'handed_in' });
  for (const broken of submissions) {
    const verdict = { kind: broken.length > 0 ? 'failed' : 'passed', violations: broken.map((id) => violation(id)) };
    const work = { accountId, kata: slug, attemptId: attempt.id, language: 'typescript', source: Buffer.from('') };
    const createdAt = new Date(attempt.startedAt.getTime() + ++seconds * 1000);
    await database().submission.create({ data: { ...work, createdAt, state: 'done', verdict } });
  }
}

async function seenBy(actor: Actor, slug = kata.slug) {
  const seen = await selectSolutions(actor, findKata(slug)!);
  if (seen.kind !== 'shown') return Object.keys(seen).includes('wild') ? 'leaked' : seen.kind;
  return seen.wild.map(({ rule, mistakes }) => [rule, ...mistakes.map(({ url }) => url.split('/').at(-1))]);
}

test('a learner who passes sees each real-world mistake once, under a rule that they broke', async () => {
  const actor = await someActor();
  await practise(actor, kata.slug, ['one-leader', 'tokens-rise'], ['no-litter', 'steps-down-in-time']);
  expect(await seenBy(actor)).toBe('on-request');
  await practise(actor, kata.slug, []);
  expect(await seenBy(actor)).toEqual([
    ['one-leader', '115', '691', '980', '1211'],
    ['no-litter', '3', '54'],
  ]);
  await someAttempt(database(), actor.id, {
    kata: kata.slug,
    mode: 'from_memory',
    limitSeconds: 1800,
    deadlineAt: new Date(),
  });
  expect(await seenBy(actor)).toBe('attempt-open');
});

test('real-world mistakes for a missed bonus come last, and only for that learner', async () => {
  const actor = await someActor();
  const other = await someActor();
  const slug = 'payments-on-dynamodb';
  await practise(actor, slug, [], ['every-item-expires'], []);
  await practise(other, slug, []);
  const verdict = { kind: 'passed', bonusViolations: [violation('stale-claim-recovered', true)] };
  await database().submission.updateMany({ where: { accountId: actor.id, outcome: 'passed' }, data: { verdict } });
  expect(await seenBy(actor, slug)).toEqual([
    ['every-item-expires', '238'],
    expect.arrayContaining(['stale-claim-recovered', '1038']),
  ]);
  expect(await seenBy(other, slug)).toEqual([]);
});

test('a learner sees no real-world mistakes for rules broken by others or in another variant', async () => {
  const actor = await someActor();
  await practise(await someActor(), kata.slug, ['one-leader']);
  await practise(actor, 'election-on-etcd', ['one-leader']);
  await practise(actor, kata.slug, []);
  expect(await seenBy(actor)).toEqual([]);
});
