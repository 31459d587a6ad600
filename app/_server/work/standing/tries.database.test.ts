import { expect, it } from 'vitest';
import { judgedTryIn } from '#content/trouble/stored-try.ts';
import { failedAtStep } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { failure, judged, pastAttempt, untimed } from '#server/testing/stored-work.ts';

withServerDatabase();

it('a try’s steps follow each verdict that a worker or a regrade stores', async () => {
  const id = await judged(await pastAttempt(await someActor(), untimed), 1, failure);
  async function after(verdict: Verdict) {
    const row = await database().submission.update({ where: { id }, data: { verdict } });
    expect(JSON.stringify(row.steps)).not.toContain('counterexample');
    const { outcome, rules, steps } = judgedTryIn({ ...row, outcome: 'failed' });
    return [outcome, rules, steps?.passed];
  }
  const within = { stage: 'Calm', held: 1, shortfall: { kind: 'crash', error: 'No.' } } as const;
  expect(await after(failedAtStep(1))).toEqual(['failed', ['step'], 1]);
  expect(await after({ ...failedAtStep(1), steps: { perStage: [3, 1, 1], within } })).toEqual(['crashed', [], 1]);
  expect(await after(failedAtStep(2))).toEqual(['failed', ['later'], 2]);
  expect(await after(failure)).toEqual(['failed', ['order'], undefined]);
});

it('only a verdict in practice keeps its step’s sample, and a try’s steps do not depend on it', async () => {
  const plain = failedAtStep(1);
  const sampled = { ...plain, steps: { ...plain.steps!, sample: { nodes: 1, events: [] } } };
  const stored = (id: string, verdict: Verdict) => database().submission.update({ where: { id }, data: { verdict } });
  const inPractice = await judged(await pastAttempt(await someActor(), untimed), 1, failure);
  const { steps, stepsHash } = await stored(inPractice, plain);
  expect(await stored(inPractice, sampled)).toMatchObject({ verdict: sampled, steps, stepsHash });
  const timed = await judged(await pastAttempt(await someActor()), 1, failure);
  expect((await stored(timed, sampled)).verdict).toEqual(plain);
});
