// @slow
/** A budget of events ends a folder kata's search, and the limits on time grow with that search. */
import { afterAll, expect, test } from 'vitest';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { schedulesMax, searchBudget } from '#contract/folder/limits.ts';
import { seededMin } from '#grader/kit/event-limits.ts';
import { defaultLimits, hostedCpuFactor, totalCpuMsOf } from '#grader/sandbox/limits.ts';
import { hastyJudge } from '#grader/sandbox/testing/hasty-judge.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import suiteOf from './suite/index.ts';
import { described } from './suite/testing/toy.ts';

const description = described({ nodes: { min: 1, max: 1 }, operations: { get: { reply: 'integer' } }, outputs: {} });
const suite = `
import { defineSuite } from 'quorum-dojo/kit';

export default defineSuite({
  request: () => ({ operation: 'get' }),
  always: { fine: ({ replies }) => replies.some(({ value }) => value !== 0) && 'It is not 0.' },
});`;
const katas = [judgedFolder(description, suite)];
const compulsory = suiteOf(description).directed + seededMin;

const judge = hastyJudge(500, { katas });
afterAll(() => judge.close());

/** `isRare` is set in about one execution of 800. */
const request = (get: string, seed = 1) => ({
  kata: 'toy',
  language: 'javascript' as const,
  seed,
  source: `export class Node {
    constructor(env) { this.env = env; this.isRare = Math.random() < 1 / 800; }
    get(request) { ${get} }
    receive() {}
  }`,
});

/** The first seed with which the rare execution comes after the 500 that released versions played. */
async function lateFailure() {
  for (let seed = 1; ; seed++) {
    const asked = request('this.env.reply(request, this.isRare ? 1 : 0);', seed);
    if ((await judge.grade({ ...asked, schedules: 500 })).kind !== 'passed') continue;
    const verdict = await judge.grade(asked);
    if (verdict.kind === 'failed') return { asked, verdict };
  }
}

test('the budget can pay for the schedules that every program plays', () => {
  expect(schedulesMax).toBeGreaterThan(compulsory);
});

test('a cheap program plays until the budget is spent, and its progress says how far it has come', async () => {
  const reports: { schedules: number; of: number }[] = [];
  const { kind, schedules, events } = await judge.grade(request('this.env.reply(request, 0);'), (explored, of) =>
    reports.push({ schedules: explored, of }),
  );
  expect(kind).toBe('passed');
  expect((events + schedules * searchBudget.perExecution) / searchBudget.events).toBeCloseTo(1, 1);
  expect(reports.length).toBeGreaterThan(0);
  for (const report of reports) expect(report.schedules / report.of).toBeCloseTo(report.schedules / schedules, 0.7);
});

test('a late failure replays, and the judge names an endless loop that is as late', async () => {
  const { asked, verdict } = await lateFailure();
  const { counterexample, invariant } = verdict.violations[0]!;
  const replay = { seed: counterexample.seed, schedule: counterexample.schedule, invariant };
  expect(await judge.grade({ ...asked, replay })).toMatchObject({ kind: 'failed', schedules: 1 });

  const endless = await judge.gradeEndless(request('while (this.isRare); this.env.reply(request, 0);', asked.seed));
  expect(endless).toMatchObject({ kind: 'exhausted', resource: 'time', limit: 500, endless: { name: 'get' } });
});

const inPython = `class Node:
    def __init__(self, env):
        self.env = env

    def get(self, request):
        self.env.reply(request, 1 // (self.env.random() > 0.02) - 1)

    def receive(self, sender, message):
        pass
`;

test.each([
  ['breaks a rule in JavaScript', request('this.env.reply(request, Math.random() < 0.02 ? 1 : 0);')],
  ['throws in Python', { ...request(''), language: 'python' as const, source: inPython }],
])('the sandbox counts the hits of a program that %s, and stops early', async (_, asked) => {
  const count = await judge.countHits(asked, 20);
  expect(count).toEqual({ hits: 20, share: expect.any(Number) });
  expect(count!.share * schedulesMax).toBeGreaterThan(40);
  expect(count!.share).toBeLessThan(1);
});

test('a right program has no hits in its whole search', async () => {
  expect(await judge.countHits(request('this.env.reply(request, 0);'), 20)).toEqual({ hits: 0, share: 1 });
});

test('each execution earns CPU time, though too little for a very slow program', async () => {
  const cpuMs = 800;
  const strict = judgeWith({ katas, limits: { cpuMs }, submissionsPerIsolate: 0 });
  // An execution must cost more than the 12 ms that it earns, and less than `cpuMs`. This one takes 30 to 90 ms.
  const work = 'let sum = 0; for (let n = 0; n < 1e7; n++) sum = (sum * 31 + 7) % 1009; this.sum = sum;';
  const slow = request(`if (this.sum === undefined) { ${work} } this.env.reply(request, 0);`);
  const verdict = await strict.grade(slow).finally(() => strict.close());
  expect(verdict).toMatchObject({ kind: 'exhausted', resource: 'time' });
  expect(verdict.kind === 'exhausted' && verdict.limit).toBeGreaterThan(totalCpuMsOf({ cpuMs }, 0));
});

test.each([1, 5, 20, 86, 500, 1_250, 4_500])(
  'a Python program that used all its time for executions of %i events has time for today’s search',
  (events) => {
    const limits = { ...defaultLimits, cpuFactor: hostedCpuFactor };
    const released = Math.max(compulsory, Math.min(500, Math.ceil(250_000 / events)));
    const msPerEvent = totalCpuMsOf(limits, released * events) / (released * events);

    const longer = 2 * events;
    const executions = Math.max(compulsory, Math.ceil(searchBudget.events / (longer + searchBudget.perExecution)));
    const allowedMs = totalCpuMsOf({ ...limits, earningExecutions: schedulesMax }, executions * longer, executions);
    expect(allowedMs).toBeGreaterThanOrEqual(Math.floor(executions * longer * msPerEvent));
  },
);
