/** Plays a node that only makes calls on etcd, and looks at when they take effect and are answered. */
import { expect, test } from 'vitest';
import { etcd } from '#content/katas/election-on-etcd/world/etcd.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { playElection } from './play.ts';
import type { Edge, Schedule } from './schedule.ts';
import { shown } from './visible.ts';

async function play(body: string, parts: Partial<Schedule>) {
  const source = `export class Candidate {
    constructor(env) { this.env = env; }
    async start() { const { etcd, sleep, lead } = this.env; ${body} }
    async stop() {}
  }`;
  const subject = subjectOf(inProcessProgram(source, { inSteps: true }));
  const { events, outages } = await inTime(
    playElection(etcd, { ...shown, starts: [0], faults: [], ...parts }, subject, silent),
  );
  const messagesOf = (kind: 'applied' | 'turn') =>
    events.flatMap((event) => (event.kind === kind && event.message ? [`${event.message.name} ${event.at}`] : []));
  return { applied: messagesOf('applied'), answered: messagesOf('turn'), events, outages };
}

const late = (call: string, of: Edge['of'], offsetMs: number): Partial<Schedule> => ({
  troubles: [{ at: 0, who: 0, call, nth: 0, kind: 'slow-answer', ms: 0, edge: { of, offsetMs, afterPause: false } }],
});
const granted = 'await sleep(7); const { ID } = await etcd.leaseGrant(3);';

test.each([
  ['held', -2, 3_005],
  ['held', 2, 3_009],
  ['given', -2, 3_045],
] as const)('an answer lands at the end of the %s proof, give or take %i ms', async (of, offsetMs, at) => {
  const { answered } = await play(`${granted} etcd.leaseKeepAlive(ID);`, late('leaseKeepAlive', of, offsetMs));
  expect(answered.at(-1)).toBe(`leaseKeepAlive ${at}`);
});

test('a later renewal keeps the lease, but does not move the edge', async () => {
  const { applied, answered } = await play(
    `${granted} etcd.get('a'); etcd.leaseKeepAlive(ID);`,
    late('get', 'held', -2),
  );
  expect(applied.at(-1)).toBe('leaseKeepAlive 67');
  expect(answered.slice(1)).toEqual(['get 3005', 'leaseKeepAlive 3032']);
});

test('a lease that lingers ends almost a second late, but no later', async () => {
  const { events } = await play(granted, { lingers: true });
  const lateMs = events.find(({ kind }) => kind === 'expired')!.at - 3_027;
  expect(lateMs).toBeGreaterThanOrEqual(990);
  expect(lateMs).toBeLessThanOrEqual(1_000);
});

test.each([
  ['calls', ['delete 6', 'get 20']],
  ['answers', ['get 1', 'delete 1']],
] as const)('%s overtake one another without a fault', async (overtaking, applied) => {
  const played = await play(`etcd.get('a'); etcd.delete('a');`, { overtaking, latencyMs: [1, 20] });
  expect(played).toMatchObject({ applied, answered: ['delete 7', 'get 21'], outages: [] });
});

const slowRead = { at: 0, who: 0, call: 'get', nth: 0, kind: 'slow-answer', ms: 500 } as const;
const crashAt = (at: number): Partial<Schedule> => ({ faults: [{ kind: 'crash', at, who: 0 }] });

test('a trouble recurs at the node’s pace, and later faults count from its last strike', async () => {
  const { outages } = await play(`for (let ms = 100; ; ms *= 2) { await etcd.get('a'); await sleep(ms); }`, {
    troubles: [{ ...slowRead, recurs: { times: 3, everyMs: 0 } }],
    ...crashAt(1_000),
  });
  expect(outages.map(({ kind, since }) => `${kind} ${since}`)).toEqual([
    'delay 20',
    'delay 640',
    'delay 1360',
    'crash 2340',
  ]);
});

test.each([
  [true, 3_300],
  [false, 1_000],
])('a schedule waits for a slow first leader only if it is patient: %s', async (patient, since) => {
  const { outages } = await play('await sleep(2_950); lead(1);', { patient, ...crashAt(1_000) });
  expect(outages).toMatchObject([{ since }]);
});

test('a rival starts, leads and is stopped before the slow answer comes', async () => {
  const { events } = await play(`await sleep(100); await etcd.get('a'); lead(1);`, {
    starts: [0, 40],
    troubles: [{ ...slowRead, rival: 1 }],
  });
  const turns = events.flatMap((one) => (one.kind === 'turn' ? [`${'AB'[one.life.client]} ${one.cause}`] : []));
  expect(turns.slice(2)).toEqual(['B start', 'B timer', 'B message', 'B stop', 'A message']);
});
