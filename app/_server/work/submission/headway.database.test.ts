import { expect, test } from 'vitest';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { failedAtStep } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { listSubmissions, selectOptionalSubmission } from './queries.ts';
import { selectOptionalReplayOrder } from './replay-order.ts';
import { withRestarts } from './restarts.ts';

withServerDatabase();

const kata = 'logical-clocks';
const { steps, texts } = await readShippedMaterial(kata);
const at = (passed: number) => failedAtStep(passed, [steps.length - 2, 1, 1]);

let clock = Date.now();
async function judged({ id: attemptId, accountId }: Attempt, source: string, verdict: Verdict): Promise<string> {
  const row = { attemptId, accountId, kata, language: 'typescript', createdAt: new Date(++clock) };
  return (await database().submission.create({ data: { ...row, source: Buffer.from(source), state: 'done', verdict } }))
    .id;
}

test('practice tells a gained, a tried and a lost step apart, and ignores edits to comments', async () => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  const threwOnLoading: Verdict = { ...at(0), kind: 'crashed', error: 'No.', stages: undefined, steps: undefined };
  const submitted: [string, Verdict, string | undefined][] = [
    [`${texts.starters.typescript} // A note.`, at(0), 'untried'],
    ['a', at(0), 'tried'],
    ['b', at(2), 'gained'],
    ['b', at(2), 'gained'],
    ['b // Now with a comment.', at(2), 'gained'],
    [' b ', at(2), 'gained'],
    ['c', threwOnLoading, undefined],
    ['d', at(2), 'tried'],
    ['d', at(2), 'tried'],
    ['e', at(1), 'lost'],
  ];
  const turns = [];
  for (const [source, verdict] of submitted) {
    const { state } = (await selectOptionalSubmission(actor, await judged(practice, source, verdict)))!;
    turns.push(state.kind === 'done' && state.lesson?.turn);
  }
  expect(turns).toEqual(submitted.map(([, , turn]) => turn));

  const [last] = await listSubmissions(actor, { kata, limit: 1 });
  expect(last).toMatchObject({
    steps: { passed: 1, of: steps.length },
    headway: `1 of ${steps.length} steps passed`,
    summary: 'Headline of step',
  });
  const order = await selectOptionalReplayOrder(actor, kata, { submission: last!.id, rule: 'step', ofStep: true });
  expect(order?.replay.invariant).toBe('step');
});

test.each([
  ['starts over gains their first step again', 'a', { turn: 'gained', before: 0 }, true],
  ['deletes one line loses a step', 'a c d e', { turn: 'lost', before: 4 }, undefined],
  ['rewrites every line loses a step', 'v w x y z', { turn: 'lost', before: 4 }, undefined],
])('a learner who %s', async (_, lines, lesson, isRestart) => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  const written = (added: string) => `${texts.starters.typescript}${added.replaceAll(' ', '\n')}`;
  await judged(practice, written('a b c d e'), at(4));
  const id = await judged(practice, written(lines), at(1));
  expect((await selectOptionalSubmission(actor, id))!.state).toMatchObject({ lesson });
  const rows = await withRestarts(await listSubmissions(actor, { kata, limit: 2 }));
  expect(rows.map((row) => row.isRestart)).toEqual([isRestart, undefined]);
});

test('a list names a mistake only for a step that was tried', async () => {
  const actor = await someActor();
  const practice = await someAttempt(database(), actor.id, { kata });
  for (const [index, passed] of [1, 1, 2, 5].entries()) await judged(practice, `edit${index}`, at(passed));
  const summaries = (await listSubmissions(actor, { kata, limit: 9 })).map(({ summary }) => summary).toReversed();
  expect(summaries).toEqual(['Step 2 is next', 'Headline of step', 'Step 3 is next', 'Headline of step']);
});

test('a timed attempt learns nothing of steps', async () => {
  const actor = await someActor();
  const deadlineAt = new Date(Date.now() + 1_200_000);
  const timed = await someAttempt(database(), actor.id, { kata, mode: 'timed', limitSeconds: 1200, deadlineAt });
  const submission = await judged(timed, 'a', at(1));
  const seen = [await selectOptionalSubmission(actor, submission), await listSubmissions(actor, { kata, limit: 1 })];
  expect(JSON.stringify(seen)).toContain('Headline of later');
  expect(JSON.stringify(seen)).not.toMatch(/step|lesson/);
  expect(await selectOptionalReplayOrder(actor, kata, { submission, rule: 'step', ofStep: true })).toBeNull();
});
