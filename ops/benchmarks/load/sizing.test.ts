import { expect, it } from 'vitest';
import { type Costs, type RequestKind, requestKinds } from './costs.ts';
import { type CpuTime, cpuTimeOf } from './cpu-time.ts';
import { compareCosts, sizeFor } from './sizing.ts';

function costs(given: Partial<Record<RequestKind, Partial<CpuTime>>>): Costs {
  const costOf = (kind: RequestKind) => ({
    count: 1,
    receivedBytes: 0,
    cpuMs: cpuTimeOf((part) => given[kind]?.[part] ?? 0),
  });
  return Object.fromEntries(requestKinds.map((kind) => [kind, costOf(kind)])) as Costs;
}

it('the sizing gives a class cores with headroom, and memory per page process and slot', () => {
  // 600 calm learners load 20 pages and make 2 submissions a second: 1 core of pages, and 1.5 of sandbox.
  const measured = costs({ page: { pages: 50, generator: 900 }, submission: { sandbox: 750 } });
  expect(sizeFor(measured, 600, 'calm', 'typescript')).toEqual({
    learners: 600,
    habits: 'calm',
    busyCores: 2.5,
    cores: 4,
    machines: 1,
    pageProcesses: 2,
    slots: 3,
    memoryGb: 5,
  });
});

it('a class needs another machine once its cores, front, worker or page processes are full', () => {
  expect(sizeFor(costs({ submission: { sandbox: 900 } }), 4000, 'calm', 'typescript')).toMatchObject({
    cores: 18,
    machines: 2,
  });
  expect(sizeFor(costs({ save: { front: 4 } }), 4000, 'calm', 'typescript')).toMatchObject({
    cores: 6,
    machines: 3,
    slots: 3,
  });
  expect(sizeFor(costs({ run: { worker: 40 } }), 4000, 'calm', 'typescript')).toMatchObject({ cores: 4, machines: 2 });
  expect(sizeFor(costs({ page: { pages: 25 } }), 4000, 'calm', 'typescript')).toMatchObject({
    pageProcesses: 5,
    machines: 2,
  });
});

it('a class needs cores for its replays, and for the runs that its browsers cannot play', () => {
  // 3,600 calm learners press Run 30 times a second, and 20 of those follow a failure.
  const measured = costs({ run: { sandbox: 100 } });
  expect(sizeFor(measured, 3600, 'calm', 'typescript').busyCores).toBe(2.3);
  expect(sizeFor(measured, 3600, 'calm', 'python').busyCores).toBe(5);
});

it('an exam needs cores for its first minute or for its deadline, whichever is busier', () => {
  const busyCores = (pages: number): number =>
    sizeFor(costs({ 'exam-start': { pages }, submission: { sandbox: 900 } }), 300, 'exam', 'go').busyCores;
  expect(busyCores(200)).toBe(3);
  expect(busyCores(1000)).toBe(5.9);
});

it('a cost comparison counts only the site for a save, and leaves the sandbox out of a job', () => {
  const own = costs({
    save: { front: 2, pages: 1, postgres: 9 },
    run: { worker: 40, sandbox: 99 },
    submission: { postgres: 120 },
  });
  const other = costs({ save: { front: 20 }, run: { front: 100 }, submission: { front: 100, generator: 99 } });
  const { save, run, submission, job } = compareCosts(own, other);
  expect([save.ratio, run.ratio, submission.ratio]).toEqual([0.15, 0.4, 1.2]);
  expect(job.ratio).toBeCloseTo(0.7);
});
