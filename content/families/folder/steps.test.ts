// @slow
/** The lessons of the folders that we ship. ops/commands/kata/shipped.test.ts tries their solutions on the checks. */
import { expect, test } from 'vitest';
import { builtBySteps, expectToFollowSteps, sharesOfSteps } from '#content/testing/follows-steps.ts';
import { testOmissions } from '#content/testing/step-omissions.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { asLesson, stepsPassed } from '#contract/verdict/steps.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import * as broadcast from './testing/broadcast-by-steps.ts';
import * as register from './testing/register-by-steps.ts';
import { type Slip, slippedProgram, slips } from './testing/slips.ts';

test.for([
  ['causal-broadcast', 'javascript', ' @full', broadcast.javascript],
  ['causal-broadcast', 'python', ' @full', broadcast.python],
  ['causal-broadcast', 'go', ' @go @full', broadcast.go],
  ['quorum-register', 'javascript', ' @full', register.javascript],
] as const)(
  'a learner who follows the steps of %s in %s gains one at a time%s',
  { timeout: 600_000 },
  async ([kata, language, , edits]) => {
    const programs = builtBySteps(kata, language, edits);
    expect(Math.max(...(await sharesOfSteps(language, programs)))).toBeLessThanOrEqual(1 / 3);
    await expectToFollowSteps(kata, language, programs);
  },
);

const registers = builtBySteps('quorum-register', 'javascript', register.javascript);

testOmissions('quorum-register', registers, [
  ['keeping the value', 'linearizable', ['this.value = value;', '']],
  ['its peers', 'linearizable', ['[environment.id, ...environment.peers]', '[environment.id]']],
  ['comparing copies', 'linearizable', ['isNewer(message.copy, this.copy)', 'true']],
  [
    'a read’s query',
    'linearizable',
    ["this.ask({ type: 'query', request, value: null });", 'this.environment.reply(request, this.copy.value);'],
  ],
  ['the set', 'linearizable', ['heard.add(from)', 'heard.add(round.heard.size)']],
  ['the timer', 'answered', ['this.environment.setTimer(250, () => this.repeat(round));', '']],
  ['majorities', 'answered', ['size <= this.nodes.length / 2', 'size < this.nodes.length']],
  ['saving', 'linearizable', ['this.environment.disk.save(this.copy);', '']],
]);

testOmissions('causal-broadcast', builtBySteps('causal-broadcast', 'javascript', broadcast.javascript), [
  ['delivering', 'survivors-agree', ['this.environment.deliver(post.value);', '']],
  ['spreading', 'survivors-agree', ['this.spread(post);', '']],
  ['waiting', 'causal-order', ['>= one.count', '>= 0']],
  [
    'the other origins’ counts',
    'causal-order',
    ['{ ...this.counts }', '{ [this.environment.id]: this.counts[this.environment.id] ?? 0 }'],
  ],
  ['dropping repeats', 'delivered-once', ['if (this.seen.has(post.value)) return;', '']],
  ['the timer', 'survivors-agree', ['this.environment.setTimer(250, () => this.spread(post));', ';']],
  [
    'passing on',
    'survivors-agree',
    ['this.spread(post);', 'if (post.origin === this.environment.id) this.spread(post);'],
  ],
]);

const gradeSlip = (slip: Slip, seed: number) =>
  judge.grade({ kata: slip.kata, language: 'javascript', source: slippedProgram(slip), seed });

// The two slips in the register's step 4 need a rare order of events, which most seeds find only at a later step.
test('at least 23 of 25 slips keep their own step from passing @full', async () => {
  const missed: string[] = [];
  for (const slip of slips) {
    const passed = stepsPassed(await gradeSlip(slip, 1))?.passed ?? Infinity;
    if (passed >= slip.step) missed.push(slip.name);
  }
  expect(slips).toHaveLength(25);
  expect(missed.length, missed.join(', ')).toBeLessThanOrEqual(2);
});

test('a register that mixes its rounds stays at step 5, although that stage holds', { timeout: 60_000 }, async () => {
  const verdict = await gradeSlip(
    slips.find(({ name }) => name === 'mixes the rounds')!,
    2,
  );
  expect(verdict).toMatchObject({ stages: { 2: { id: 'duplicates', outcome: 'held' } } });
  expect(stepsPassed(verdict)?.passed).toBe(4);
  expect(leadOf(asLesson(verdict))).toMatchObject({ invariant: 'linearizable', stage: 'duplicates' });
});

test('the register’s step 3 opens with two writes that are over before the reads', { timeout: 60_000 }, async () => {
  const source = registers[2]!;
  const verdict = await judge.grade({ kata: 'quorum-register', language: 'javascript', source, seed: 1 });
  const { events } = leadOf(asLesson(verdict))!.counterexample.trace;
  const seen = events.flatMap(({ ledger = {} }) => ['request', 'replies'].filter((note) => note in ledger));
  expect(seen.slice(0, 5)).toEqual(['request', 'request', 'replies', 'replies', 'request']);
});
