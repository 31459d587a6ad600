import { expect, it } from 'vitest';
import { selectTitledName } from '#app/(learn)/submissions/titles.ts';
import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { failedAt, failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { selectOptionalSubmission, selectOptionalSubmissionName } from '#domain/work/submission/submission.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { jobEvents } from './events.ts';

withServerDatabase();

let clock = Date.now();
/** Each call creates a later submission than the one before. */
async function judged({ id: attemptId, accountId, kata }: Attempt, verdict: Verdict): Promise<string> {
  const row = {
    attemptId,
    accountId,
    kata,
    language: 'typescript',
    source: Buffer.from(''),
    createdAt: new Date(++clock),
  };
  return (await database().submission.create({ data: { ...row, state: 'done', verdict } })).id;
}
const stateOf = async (actor: Actor, id: string) => (await selectOptionalSubmission(asViewer(actor), id))?.state;
const allHeld = passedWith(['a', 'b', 'c', 'd'].map((id) => ruleThat('held', id)));

it('a verdict is compared with the last one of its attempt that ran the rules, even from memory', async () => {
  const actor = await someActor();
  const hourAgo = new Date(Date.now() - 3_600_000);
  const old = await someAttempt(database(), actor.id, { startedAt: hourAgo, endedAt: hourAgo, end: 'handed_in' });
  await judged(old, failedAt(0, ['secret']));
  const deadlineAt = new Date(Date.now() + 1_200_000);
  const memory = await someAttempt(database(), actor.id, { mode: 'from_memory', limitSeconds: 1200, deadlineAt });
  const first = await judged(memory, failedAt(1, ['a'], [ruleThat('held', 'secret')]));
  await judged(memory, { ...allHeld, kind: 'rejected', reason: 'syntax', message: 'No.' });
  const second = await judged(memory, failedAt(2, ['b'], [ruleThat('held', 'a')]));
  await judged(memory, failedAt(0, ['c']));
  expect(await stateOf(actor, first)).not.toHaveProperty('changes');
  expect(await stateOf(actor, second)).toHaveProperty('changes', [
    { kind: 'fixed', what: 'Headline of a' },
    { kind: 'gained', what: 'Crashes' },
  ]);
});

it('pages and streams get no unshown rules or earlier work during a from-memory attempt', async () => {
  const actor = await someActor();
  const hourAgo = new Date(Date.now() - 3_600_000);
  const old = await someAttempt(database(), actor.id, { startedAt: hourAgo, endedAt: hourAgo, end: 'handed_in' });
  const earlier = await judged(old, failedWith([], ['a']));
  const deadlineAt = new Date(Date.now() + 1_200_000);
  const memory = await someAttempt(database(), actor.id, { mode: 'from_memory', limitSeconds: 1200, deadlineAt });
  const passed = await judged(memory, allHeld);
  const secrets = [ruleThat('broken', 'secret-1'), ruleThat('held', 'secret-2'), ruleThat('held', 'secret-3', true)];
  const failed = await judged(memory, failedWith([ruleThat('broken', 'shown'), ...secrets], ['shown']));

  const counts = { broken: 1, 'not-reached': 0, held: 1 };
  expect(await stateOf(actor, failed)).toMatchObject({ verdict: { rules: [{ id: 'shown' }] }, ruleNotes: { counts } });
  expect(await stateOf(actor, passed)).toMatchObject({ verdict: { rules: [] }, ruleNotes: { kind: 'withheld' } });
  const stream = await (
    await jobEvents(sessionFor(actor), 'submission', failed, new Request('http://127.0.0.1/'))
  ).text();
  expect(stream).toContain('Title of shown');
  expect(stream).not.toContain('secret');
  expect(await selectOptionalSubmissionName(asViewer(actor), earlier)).toBeNull();

  await database().attempt.update({ where: { id: memory.id }, data: { endedAt: new Date(), end: 'handed_in' } });
  expect(await stateOf(actor, failed)).toMatchObject({ verdict: { rules: { length: 4 } } });
});

it('a run lists no budgets during a from-memory attempt', async () => {
  const actor = await someActor();
  const deadlineAt = new Date(Date.now() + 1_200_000);
  const memory = await someAttempt(database(), actor.id, { mode: 'from_memory', limitSeconds: 1200, deadlineAt });
  const { kata } = memory;
  const budgets = [{ rule: 'secret', title: 'Secret', cost: 'messages', per: 'node', max: 9, used: 1 }];
  const report = {
    kind: 'ran',
    seed: 1,
    kata,
    elapsedMs: 1,
    console: '',
    complaints: [],
    trace: { nodes: 1, events: [] },
    budgets,
  };
  const data = {
    accountId: actor.id,
    kata,
    language: 'typescript',
    source: Buffer.from(''),
    state: 'done',
    report,
  } as const;
  const { id } = await database().run.create({ data });
  const stream = async () => (await jobEvents(sessionFor(actor), 'run', id, new Request('http://127.0.0.1/'))).text();
  expect(await stream()).toMatch(/^(?!.*secret).*"kind":"ran"/s);
  await database().attempt.update({ where: { id: memory.id }, data: { endedAt: new Date(), end: 'handed_in' } });
  expect(await stream()).toContain('secret');
});

it('a verdict explains only the rules that it shows broken, and none from memory', async () => {
  const actor = await someActor();
  const deadlineAt = new Date(Date.now() + 1_200_000);
  const memory = await someAttempt(database(), actor.id, { mode: 'from_memory', limitSeconds: 1200, deadlineAt });
  const shown = 'merge-takes-maximum';
  const unshown = 'clocks-start-at-zero';
  const rules = [shown, unshown, 'since-removed'].map((id) => ruleThat('broken', id));
  const id = await judged(memory, failedWith(rules, [shown, 'since-removed']));
  expect(await stateOf(actor, id)).not.toHaveProperty('explained');

  await database().attempt.update({ where: { id: memory.id }, data: { endedAt: new Date(), end: 'handed_in' } });
  const { title, headline, explanation } = (await findShippedRule(memory.kata, shown))!;
  expect(await stateOf(actor, id)).toHaveProperty('explained', { [shown]: { title, headline, why: explanation } });
});

it('lists and titles describe a submission in the words that its verdict opens with', async () => {
  const actor = await someActor();
  const attempt = await someAttempt(database(), actor.id);
  const harmed = failedWith([ruleThat('broken', 'cause'), ruleThat('broken', 'harm')], ['cause', 'harm']);
  harmed.violations[1]!.harm = true;
  const stages = (['held', 'not-started'] as const).map((outcome) => ({ id: outcome, title: '`verify`', outcome }));
  const staged = failedAt(2, ['later-harm', 'lead']);
  staged.violations[0]!.harm = true;
  const partWay = await judged(attempt, staged);
  await judged(attempt, harmed);
  await judged(attempt, { ...failedWith([], ['clocks-start-at-zero']), rules: undefined });
  await judged(attempt, { ...failedWith([], ['since-removed']), rules: undefined });
  await judged(attempt, { ...allHeld, part: 'process' });
  const unfinished = await judged(attempt, { ...failedWith([], ['not-started']), unfinished: true, stages });
  expect((await listSubmissions(asViewer(actor), { limit: 9 })).toReversed()).toMatchObject([
    { shown: 'failed', headway: '2 of 3 stages passed', summary: 'Headline of lead' },
    { shown: 'failed', headway: null, summary: 'Broke “Title of harm”', headline: 'cause' },
    { shown: 'failed', summary: (await findShippedRule(attempt.kata, 'clocks-start-at-zero'))!.headline },
    { shown: 'failed', summary: 'Broke “Since removed”' },
    { shown: 'passed', summary: 'Covers the clock rules only' },
    { shown: 'right-so-far', summary: '`verify` is not started.', outcome: 'failed' },
  ]);
  expect(await selectOptionalSubmissionName(asViewer(actor), partWay)).toMatchObject({
    headway: '2 of 3 stages passed',
  });
  expect(await selectOptionalSubmissionName(asViewer(actor), unfinished)).toMatchObject({ outcome: 'right-so-far' });
});

it('a page’s title numbers a submission within its attempt, for its owner alone', async () => {
  const actor = await someActor();
  const attempt = await someAttempt(database(), actor.id);
  await judged(attempt, allHeld);
  const id = await judged(attempt, allHeld);
  await judged(attempt, allHeld);
  const place = { attempt: 1, number: 2 };
  const name = { kata: attempt.kata, language: 'typescript', ...place, outcome: 'passed', part: null, learner: null };
  expect(await selectTitledName(actor, id)).toEqual({
    ...name,
    kataTitle: 'Lamport and vector clocks',
    version: null,
  });
  expect(await selectOptionalSubmissionName(asViewer(await someActor()), id)).toBeNull();
});
