// @slow
import { expect, test } from 'vitest';
import type { KataWorld } from '#contract/judge/judge-session.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { builtUp } from '../katas/raft-election/suite/testing/built-up.ts';
import { mutantOf } from '../testing/mutants.ts';
import { solutionsOf } from '../testing/solutions.ts';

async function ran(kata: string, source: string) {
  const { default: world } = (await import(`../katas/${kata}/world/index.ts`)) as { default: Required<KataWorld> };
  const run = await inTime(world.running(inProcessProgram(source, { inSteps: true }), { seed: 1 }), world);
  if (run.kind !== 'ran' || !run.summary) throw new Error('The run has no summary.');
  return { ...run.summary, events: run.summary.causes.map((index) => run.trace.events[index]) };
}

test.each([
  ['logical-clocks', 'The clocks rose from each cause to its effect'],
  ['raft-election', /^Node \d led, crashed, and node \d took over$/],
  ['election-on-etcd', 'Node A led, was paused, and node B took over'],
  ['election-on-zookeeper', 'Node A led, was paused, and node B took over'],
  ['idempotent-payments', 'Charged once'],
  ['payments-on-redis', 'Charged once'],
  ['payments-on-dynamodb', 'Charged once'],
])('a run accuses no solution of %s', async (kata, words) => {
  for (const { file, source } of solutionsOf(kata)) {
    const { outcome, headline } = await ran(kata, source);
    expect(outcome, file).toBe('fine');
    expect(headline, file).toMatch(words);
  }
});

test.each([
  ['logical-clocks', 'delivers-an-empty-message', 'harm', 'A vector missed an earlier event'],
  ['logical-clocks', 'lamport-counts-own-events', 'harm', 'A Lamport time did not rise'],
  ['logical-clocks', 'live-vector-in-stamps', 'harm', 'A vector did not count its own event'],
  ['logical-clocks', 'receive-gets-its-own-number', 'harm', 'A message came from nowhere'],
  ['logical-clocks', 'never-receives', 'short', 'No message arrived'],
  ['logical-clocks', 'delivers-at-once', 'short', 'doesn’t fit the contract'],
  ['raft-election', 'candidates-vote-again', 'harm', 'Two leaders'],
  ['raft-election', 'new-leader-appends-an-entry', 'harm', 'state doesn’t fit the contract'],
  ['raft-election', 'equal-logs-refused', 'short', 'Nobody led'],
  ['raft-election', 'majority-and-one-more', 'short', 'Node 2 led and crashed, and nobody took over'],
  ['raft-election', 'heartbeat-resets-no-timer', 'short', 'the elections went on'],
  ['election-on-etcd', 'any-answer-is-a-renewal', 'harm', 'Two leaders at once'],
  ['election-on-etcd', 'prefix-without-its-slash', 'short', 'Nobody led'],
  ['election-on-etcd', 'old-timer-fires', 'short', 'Node B led, but did not keep the lead'],
  ['election-on-etcd', 'leaves-its-key-to-expire', 'short', 'node A took over late'],
  ['election-on-zookeeper', 'token-is-the-place', 'harm', 'token was no greater'],
  ['election-on-zookeeper', 'persistent-child', 'short', 'was paused, and nobody took over'],
  ['election-on-zookeeper', 'polls-too-seldom', 'short', 'Node A led, but late'],
  ['idempotent-payments', 'memory-of-one-server', 'harm', 'Charged 3 times'],
  ['idempotent-payments', 'header-in-capitals', 'short', 'Nothing was charged'],
  ['payments-on-redis', 'stores-an-object', 'short', 'Charged once, but request C got 409'],
  ['payments-on-dynamodb', 'any-claim-for-its-body-is-its-own', 'harm', 'Two charges at once'],
])('a run of %s tells what %s does', async (kata, mutant, outcome, words) => {
  const told = await ran(kata, (await mutantOf(kata, mutant)).source);
  expect(told).toMatchObject({ outcome, headline: expect.stringContaining(words) });
  expect(told.events).not.toContain(undefined);
});

test('a run of Raft cites both leaders and the crash, so that the diagram labels them', async () => {
  const { events } = await ran('raft-election', solutionsOf('raft-election')[0]!.source);
  expect(events).toMatchObject([{ state: { state: 'Leader' } }, { kind: 'crash' }, { state: { state: 'Leader' } }]);
});

test('a run of Raft does not blame a node that saves nothing yet, but says what it forgot', async () => {
  expect(await ran('raft-election', builtUp(3))).toMatchObject({
    outcome: 'short',
    headline: expect.stringContaining('took over'),
    message: expect.stringMatching(/No node saves anything yet, so node \d restarted in term 0\.$/),
  });
  const neverLoads = builtUp(4, ['environment.disk.load()', 'null']);
  expect(await ran('raft-election', neverLoads)).toMatchObject({ outcome: 'harm', headline: 'A term went backwards' });
});

test('a run cites both charges of a handler that claims nothing', async () => {
  const source = `export async function handlePayment({ headers, body }, { store, charges, now }) {
    const key = headers['idempotency-key'];
    const found = await store.get(key);
    if (found) return found.response;
    const { id } = await charges.create({ amount: body.amount, currency: body.currency, cardToken: body.card_token });
    const response = { status: 201, body: { id } };
    await store.insert(key, { requestHash: '', status: 'completed', response, createdAt: now() }, { ttlMs: 86_400_000 });
    return response;
  }`;
  expect(await ran('idempotent-payments', source)).toMatchObject({
    outcome: 'harm',
    headline: 'Charged twice',
    events: [{ state: { 'money moved': 1 } }, { state: { 'money moved': 2 } }],
  });
});
