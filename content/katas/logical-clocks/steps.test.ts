// @slow
import { expect, test } from 'vitest';
import { builtBySteps, expectToFollowSteps, sharesOfSteps } from '#content/testing/follows-steps.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { testOmissions } from '#content/testing/step-omissions.ts';
import { passedStepSample, shortfallOf, stepsPassed } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { hastyJudge } from '#grader/sandbox/testing/hasty-judge.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import * as edits from './testing/by-steps.ts';

const kata = 'logical-clocks';

test.for([
  ['javascript', ''],
  ['python', ' @full'],
  ['go', ' @go @full'],
] as const)('a learner who follows the steps in %s gains one at a time%s', { timeout: 240_000 }, async ([language]) => {
  const programs = builtBySteps(kata, language, edits[language]);
  expect(Math.max(...(await sharesOfSteps(language, programs)))).toBeLessThanOrEqual(1 / 3);
  await expectToFollowSteps(kata, language, programs);
});

const programs = builtBySteps(kata, 'javascript', edits.javascript);

testOmissions(kata, programs, [
  ['counting', 'lamport-advances-by-one', ['this.lamport++;', '']],
  [
    'advancing the clocks',
    'own-entry-counts-events',
    ['stamp = this.localEvent();', 'stamp = { lamport: this.lamport, vector: [...this.vector] };'],
  ],
  ['catching up', 'lamport-exceeds-both', ['this.lamport = Math.max(this.lamport, message.lamport);', '']],
  ['the local event', 'own-entry-counts-events', ['...nodes[process].localEvent()', 'lamport: 0, vector: [0]']],
  [
    'the send',
    'own-entry-counts-events',
    ['nodes[process].send(take(others))', '{ to: take(others), lamport: 0, vector: ids.map(() => 0) }'],
  ],
  ['removing the entry', 'delivered-once', ['take(queues[process])', 'take([...queues[process]])']],
  ['comparing every entry', 'concurrent-pairs-complete', ['a.every((x, i) => x <= b[i]) && ', '']],
  ['the Lamport times', 'verify-reports-every-fault', ['trace[a].lamport >= trace[b].lamport || ', '']],
  ['messages', 'verify-reports-every-fault', [" || (kind === 'receive' && earlier.message === message)", '']],
]);

// No execution of the step before shows these.
test.each<[mistake: string, step: number, edit: Edit]>([
  ['always picks the first receiver', 6, ['take(others)', 'others[0]']],
  ['takes an equal vector for less', 8, [' && a.some((x, i) => x < b[i])', '']],
])('a program that %s stays at step %i', { timeout: 60_000 }, async (_, step, edit) => {
  const source = applied([edit], programs[step]!);
  expect(stepsPassed(await judge.grade({ kata, language: 'javascript', source, seed: 1 }))?.passed).toBe(step - 1);
});

test(
  'an endless loop that only a step’s check reaches costs no stage, and the step says why',
  { timeout: 60_000 },
  async () => {
    // Until `simulate` is whole, the verdict plays none of its schedules.
    const endless: Edit = ['const ids =', 'while (processes === 1 && ticks > 1);\nconst ids ='];
    const hasty = hastyJudge(500);
    const request = { kata, language: 'javascript', source: applied([endless], programs[4]!), seed: 1 } as const;
    const verdict = await hasty.gradeEndless(request).finally(() => hasty.close());
    expect(verdict).toMatchObject({ kind: 'crashed', unfinished: true, stages: { 0: { outcome: 'held' } } });
    expect(stepsPassed(verdict)?.passed).toBe(3);
    expect(shortfallOf(verdict)).toEqual({ kind: 'crash', error: expect.stringContaining('ran too long') });
  },
);

test.for([
  ['never returns', 'for (;;);'],
  ['throws', "throw new Error('No.');"],
  ['leaves a promise rejected', "Promise.reject(new Error('No.'));"],
] as const)(
  'a program that %s only in a step’s sample keeps the rest of its verdict',
  { timeout: 60_000 },
  async ([, fault]) => {
    const hasty = hastyJudge(500);
    // No check of this step has six ticks.
    const source = (ticks: number) =>
      applied([['const ids =', `if (ticks === ${ticks} && processes === 1) { ${fault} }\nconst ids =`]], programs[4]!);
    const request = { kata, language: 'javascript', seed: 1, schedules: 150 } as const;
    const verdict = await hasty.gradeEndless({ ...request, source: source(6) }).finally(() => hasty.close());
    const usual = await judge.grade({ ...request, source: source(-1) });
    expect(passedStepSample(usual)?.events).toHaveLength(6);
    expect(passedStepSample(verdict)?.events.length).not.toBe(6);
    const withoutSample = (one: Verdict) => ({
      ...one,
      elapsedMs: 0,
      steps: 'steps' in one && { ...one.steps, sample: null },
    });
    expect(withoutSample(verdict)).toEqual(withoutSample(usual));
  },
);

test.each<[mistake: string, step: number, edit: Edit, shown: string]>([
  ['shares its vector', 1, ['[...this.vector]', 'this.vector'], 'stamps-never-change'],
  ['misspells a name', 1, ['this.vector[this.id]++', 'vector[this.id]++'], 'crash'],
  ['swaps the ends', 2, ['from: this.id, to: receiver', 'to: this.id, from: receiver'], 'message-names-both-ends'],
  ['records no stamp', 4, ['...nodes[process].localEvent()', ''], 'trace-well-formed'],
  ['numbers no message', 5, ['kind, message: tick', 'kind'], 'trace-well-formed'],
  ['compares only Lamport times', 8, [' || !less(trace[a].vector, trace[b].vector)', ''], 'verify-reports-every-fault'],
  ['answers with no list', 8, ['return pairsWhere(trace.length, (a', 'return 7; ((a'], 'answers-well-formed'],
])('a program that %s stays at step %i, and its shortfall replays', async (_, step, edit, shown) => {
  const request = { kata, language: 'javascript', source: applied([edit], programs[step]!), seed: 1 } as const;
  const verdict = await judge.grade({ ...request, schedules: 150 });
  expect(stepsPassed(verdict)?.passed).toBe(step - 1);
  const shortfall = shortfallOf(verdict)!;
  const { counterexample, invariant } = {
    invariant: undefined,
    ...(shortfall.kind === 'crash' ? shortfall : shortfall.violation),
  };
  expect(invariant ?? 'crash').toBe(shown);
  const { seed, schedule } = counterexample!;
  const again = await judge.grade({ ...request, replay: { invariant, seed, schedule } });
  expect(again.kind).toBe(invariant ? 'failed' : 'crashed');
});
