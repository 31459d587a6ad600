/** The shared rules and schedules, tried through etcd's suite. Each kata's mutants show that every rule can break. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { randomOf } from '#grader/sim/random.ts';
import { stop, trouble } from './schedules/building-blocks.ts';
import { asData, fromData } from './schedules/data.ts';
import { seededSchedule } from './schedules/seeded.ts';
import { smallerSchedules } from './schedules/smaller.ts';

const seeded = Array.from({ length: 200 }, (_, seed) => seededSchedule(randomOf(seed), ['put']));
const read = (data: ReturnType<typeof asData>) => fromData(data.map((entry, index) => new Entry(entry, index)));

test('a schedule can be rebuilt from its data, even after shrinking', () => {
  for (const schedule of [...seeded, ...seeded.slice(0, 20).flatMap((one) => [...smallerSchedules(one)])])
    expect(read(JSON.parse(JSON.stringify(asData(schedule))))).toEqual(schedule);
});

test('a trouble’s fault is stored under its released names', () => {
  const schedule = { ...seeded[0]!, troubles: [trouble({ fault: stop, faultAfterMs: 70 })] };
  const data = asData(schedule);
  expect(data.slice(-2)).toMatchObject([{ blowAfterMs: 70 }, { kind: 'then', blow: 'stop' }]);
  expect(read(data)).toEqual(schedule);
});

test.each([
  [{ starts: [] }, 'starts must be a list of 1 to 5 integers'],
  [{ ttlMs: 2_500 }, 'ttlMs must be whole seconds'],
  [{ lastsMs: 1e9 }, 'lastsMs must be an integer from 0 to 180,000'],
])('a replay refuses an election with %o', (change, why) => {
  expect(() => read([{ ...asData(seeded[0]!)[0]!, ...change }])).toThrow(why);
});

test('shrinking ends, even if every candidate fails', () => {
  for (let schedule of seeded.slice(0, 20)) {
    let steps = 0;
    for (let next; (next = [...smallerSchedules(schedule)].at(-1)) && steps < 1_000; steps++) schedule = next;
    expect(steps).toBeLessThan(1_000);
  }
});

const right = readFileSync('content/katas/election-on-etcd/solutions/one-key.ts', 'utf8');
/** The right solution, with one more line at the beginning of `start`. */
function startingWith(statement: string) {
  const head = 'async start(): Promise<void> {\n';
  const line = right.slice(0, right.indexOf(head)).split('\n').length + 1;
  const source = right.replace(head, `${head}${statement}\n`);
  return {
    line,
    request: { kata: 'election-on-etcd', language: 'typescript', source, seed: 1, schedules: 2 } as const,
  };
}

test.each([
  ['a timer throws', 'this.env.setTimer(5, () => { throw new Error("boom"); });', 'Error: boom'],
  ['an async timer throws', 'this.env.setTimer(5, async () => { throw new Error("boom"); });', 'Error: boom'],
  ['start rejects', 'throw new Error("boom");', 'Error: boom'],
  ['nobody awaits a call that fails', 'this.env.etcd.leaseRevoke("7");', 'LEASE_NOT_FOUND'],
])('if %s, the verdict has the error, its line and an execution', async (_, statement, error) => {
  const { line, request } = startingWith(statement);
  const verdict = await judge.grade(request);
  expect(verdict.kind === 'failed' && verdict.violations[0]).toMatchObject({
    invariant: 'handles-errors',
    message: expect.stringContaining(error),
    line,
  });
});

test('a node may handle a rejection at any time before it waits again', async () => {
  const { request } = startingWith('const early = Promise.reject(new Error()); await null; early.catch(() => {});');
  expect(await judge.grade(request)).toMatchObject({ kind: 'passed' });
});

test('a run says which error ended a node', async () => {
  expect(await judge.run(startingWith('Promise.reject(new Error("boom"));').request)).toMatchObject({
    kind: 'ran',
    complaints: ['An error ended node A at 0 ms. Error: boom'],
  });
});

test('a non-numeric token crashes at its line, even if the node catches every error', async () => {
  const { line, request } = startingWith('try { this.env.lead("7" as never); } catch {}');
  expect(await judge.grade(request)).toMatchObject({
    kind: 'crashed',
    error: expect.stringContaining('lead takes a number as its token'),
    line,
  });
});

test('a node that calls in a loop without awaiting is told so @slow', async () => {
  const verdict = await judge.grade(startingWith('for (let n = 0; n < 50_000; n++) this.env.etcd.get("x");').request);
  expect(verdict).toMatchObject({ kind: 'crashed', error: expect.stringContaining('more than 1,000 calls') });
});

test('the verdict says so if a candidate has no stop method', async () => {
  const request = { ...startingWith('').request, source: right.replace('async stop(', 'async halt(') };
  expect(await judge.grade(request)).toMatchObject({ kind: 'crashed', error: 'Candidate has no stop() method.' });
});

test('a node fails if it hard-codes the election’s name', async () => {
  const { request } = startingWith('(this as any).env = { ...this.env, election: "jobs" };');
  const verdict = await judge.grade(request);
  expect(verdict.kind === 'failed' && verdict.violations[0]!.invariant).toBe('only-its-own');
});
