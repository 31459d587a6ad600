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
    async start() { const { etcd, sleep } = this.env; ${body} }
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
