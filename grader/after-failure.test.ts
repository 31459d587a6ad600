/** Once a program has failed, it gets that verdict, however the rest of its job ends. */
import { afterAll, expect, test } from 'vitest';
import { described } from '#content/families/folder/suite/testing/toy.ts';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import type { SuiteReport } from '#contract/judge/request.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { wrapping } from './exec/testing/commands.ts';
import { scratchFile } from './exec/testing/grading.ts';
import { programRequestOf } from '#ops/commands/grade/exec.ts';
import { gradeProgram } from './exec/grade-program.ts';
import { judgeWith } from './sandbox/testing/shared-judge.ts';

const judge = judgeWith({ katas: [], limits: { memoryMib: 128 } });
afterAll(() => judge.close());

/** Its rule forbids the reply 1. `before` is on line 5. */
const kataWith = (before = '', changes: object = {}) =>
  judgedFolder(
    described({ nodes: { min: 1, max: 3 }, ...changes }),
    `import { defineSuite, say } from 'quorum-dojo/kit';
export default defineSuite({
  request: () => ({ operation: 'get' }),
  always: { fine({ requests, replies, faults }) {
    ${before}
    const wrong = replies.find(({ value }) => value === 1);
    return wrong && say\`It answered 1 \${wrong}.\`;
  } },
});`,
  );

const program = (get: string, start = ''): string => `export class Node {
  constructor(env) { this.env = env; ${start} }
  get(request) { const { env } = this; ${get} }
  put() {}
  receive() {}
}`;
const wrong = program('env.reply(request, 1)');
/** The first execution has several nodes. */
const wrongUntilAlone = (then: string): string =>
  program(`if (env.peers.length === 0) { ${then} } env.reply(request, 1)`);
/** The first execution has several requests. */
const whenShrunk = (then: string): string => `if (requests.length === 1) { ${then} }`;

async function grade(kata: ReturnType<typeof kataWith>, source: string, more: object = {}) {
  let report: SuiteReport | undefined;
  const request = { kata: kata.slug, language: 'javascript', source, seed: 1, schedules: 40, ...more } as const;
  const verdict = await judge.on(kata).grade(request, undefined, (one) => (report = one));
  return { verdict, report };
}

const broken = { kind: 'failed', violations: [{ invariant: 'fine', lead: true }] };
const outcomes = (verdict: Verdict) => verdict.kind === 'failed' && verdict.stages!.map(({ outcome }) => outcome);

test('a suite that throws on a shrunk history costs the learner nothing, and its author hears of it', async () => {
  const { verdict, report } = await grade(kataWith(whenShrunk('throw new Error("One request");')), wrong);
  expect(verdict).toMatchObject(broken);
  const { trace, shrunkFrom } = leadOf(verdict)!.counterexample;
  expect(trace.events.length).toBeLessThan(shrunkFrom);
  expect(verdict).not.toHaveProperty('remarks');
  expect(JSON.stringify(verdict)).not.toContain('One request');
  expect(report!.failure).toEqual({ message: 'The rule `fine` failed. Error: One request', line: 5 });
});

test.each(['fine, next', 'next, fine'])('a rule may throw on a history that breaks another (%s)', async (order) => {
  const rule = { title: 'A rule', explanation: 'It should hold.' };
  const kata = judgedFolder(
    described({ rules: { fine: rule, next: rule } }),
    `const fine = ({ replies }) => replies.some(({ value }) => value === 1) && 'It answered 1.';
    const next = ({ replies }) => replies.some(({ value }) => [{ isOdd: false }][value].isOdd);
    export default { request: () => ({ operation: 'get' }), always: { ${order} } };`,
  );
  expect((await grade(kata, wrong)).verdict).toMatchObject(broken);
  expect((await grade(kata, program('env.reply(request, 2)'))).verdict).toMatchObject({
    kind: 'internal-error',
    kataError: { message: expect.stringContaining('The rule `next` failed'), line: 2 },
  });
});

test.each([
  ['loops', 'for (;;);'],
  ['hoards memory', 'for (const all = []; ; ) all.push(new Array(1e5).fill(1));'],
])('if the suite %s on a shrunk history, the first counterexample stands, and replays @slow', async (_, then) => {
  const { verdict, report } = await grade(kataWith(whenShrunk(then)), wrong);
  expect(verdict).toMatchObject({ ...broken, remarks: [{ message: expect.stringContaining('own suite failed') }] });
  expect(report!.failure).toBeDefined();
  const { message, counterexample } = leadOf(verdict)!;
  const replay = { seed: counterexample.seed, schedule: counterexample.schedule, invariant: 'fine' };
  expect(leadOf((await grade(kataWith(), wrong, { replay })).verdict)).toMatchObject({ message });
});

test.each([
  ['hoards memory @slow', 'for (this.all = []; ; ) this.all.push(new Array(1e5).fill(1));', /too much memory/],
  ['leaves a rejection unhandled @slow', 'Promise.reject(new Error("Alone"));', /Alone/],
  ['loops @full', 'for (;;);', /ran too long/],
])('a broken rule stands if the program later %s', async (_, then, remark) => {
  const { verdict } = await grade(kataWith(), wrongUntilAlone(then));
  expect(verdict).toMatchObject(broken);
  expect(verdict.kind === 'failed' && verdict.remarks!.at(-1)!.message).toMatch(remark);
});

test('a crash stands if the suite throws on a shrunk history @slow', async () => {
  const second = program(
    'if (this.hasAnswered) throw new Error("Mine"); this.hasAnswered = true; env.reply(request, 0)',
  );
  const { verdict } = await grade(kataWith(whenShrunk('throw new Error();')), second);
  expect(verdict).toMatchObject({ kind: 'crashed', error: 'Error: Mine', line: 3 });
});

const restarting = { faults: ['restarts'] };
/** Wrong only after a restart. */
const forgetful = (before = ''): string =>
  program(`${before} env.reply(request, this.mark)`, 'this.mark = env.disk.load() ?? 0; env.disk.save(1);');

const withBursts = { schedules: 200 };

test('a program gains no stage by ending its job before that stage is tested @slow', async () => {
  const kata = kataWith('', restarting);
  expect(outcomes((await grade(kata, forgetful(), withBursts)).verdict)).toEqual(['held', 'broken']);
  const leaving = forgetful('if ((this.count = (this.count ?? 0) + 1) > 20) Promise.reject(new Error());');
  expect(outcomes((await grade(kata, leaving, withBursts)).verdict)).toEqual(['not-reached', 'broken']);
});

test.each([
  ['a later stage', 'faults.length > 0', 'held'],
  ['an earlier stage', 'faults.length === 0', 'not-reached'],
])('if the suite then throws in %s, the stages that it could judge hold @slow', async (_, when, calm) => {
  const kata = kataWith(`if (${when} && requests.length > 20) throw new Error();`, restarting);
  const { verdict } = await grade(kata, forgetful(), withBursts);
  expect(outcomes(verdict)).toEqual([calm, 'broken']);
});

test.each([
  ['exits', 'process.exit(3);', /exited with code 3/],
  ['prints a debug line', 'process.stdout.write("alone\\n");', /not a JSON array/],
])('with --exec, a broken rule stands if the program later %s @slow', async (_, then, remark) => {
  const command = wrapping('toy', scratchFile('wrong.js', wrongUntilAlone(then)));
  const { verdict } = await gradeProgram(
    programRequestOf({ kata: 'toy', command, seed: 1, schedules: 40 }, kataWith()),
  );
  expect(verdict).toMatchObject({ ...broken, remarks: [{ message: expect.stringMatching(remark) }] });
});

test('with --exec, a broken rule stands if the suite later loops @slow', async () => {
  const command = wrapping('toy', scratchFile('wrong.js', wrong));
  const kata = kataWith(whenShrunk('for (;;);'));
  const { verdict } = await gradeProgram(programRequestOf({ kata: 'toy', command, seed: 1, schedules: 40 }, kata));
  expect(verdict).toMatchObject(broken);
});
