import { expect, test } from 'vitest';
import { etcd } from '#content/katas/election-on-etcd/world/etcd.ts';
import { zooKeeper } from '#content/katas/election-on-zookeeper/world/coordination.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';
import { troubleReading } from '#ui/execution/diagram/testing/legibility.ts';
import { linesOf, pollsOf } from '#ui/execution/story/fold.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';
import { storyTraceOf } from '../world/story.ts';
import { spansInUse } from './polling.ts';
import { etcdPoller, lateWin, played } from './testing/pollers.ts';

const late = await lateWin();
const foldsOf = (trace: Trace): string[] => pollsOf(trace, new Set()).map(({ what }) => what);
const unfolded = (trace: Trace, ...kept: number[]): number[] =>
  linesOf(trace, new Set(kept)).flatMap((line) => (line.kind === 'event' ? [line.index] : []));

test('a diagram shows a poller’s first try and its win, counts the others, and hides their leases', () => {
  const layout = layoutSpaceTime(late.trace, { size: 'mini', width: 358, ...late });
  expect([late.trace.events.length, layout.events.length]).toEqual([43, 18]);
  expect(layout.labels.filter(({ about }) => about.kind === 'break').map(({ text }) => text.join(' '))).toEqual([
    'B: 4 more rounds of grant, txn',
    'B: 1 more round of grant, txn',
  ]);
  expect(layout.bars.map(({ name }) => name)).toEqual(['lease A1', 'lease B7']);
  expect(layout.ticks.map(({ text }) => Number(text)).filter((at) => at > 260 && at < 2_955)).toEqual([]);
  expect(troubleReading(layout)).toEqual([]);
});

test('a cited event never folds', () => {
  for (const index of late.trace.events.keys()) expect(unfolded(late.trace, index)).toContain(index);
});

test('a fold does not hide that the leader’s lease ran out', () => {
  const telling = tellingOf(late.trace, late);
  const told = unfolded(late.trace).map((index) => telling.event(index).outcome);
  expect(told.join().match(/lease \w+ (was safe|expires)/g)).toEqual(['lease A1 expires', 'lease A1 was safe']);
});

test('a lease without a key shows if it is cited, or if a cited node renews it', () => {
  const spans = late.trace.spans!.map((span) => (span.name === 'lease B2' ? { ...span, renewed: [900] } : span));
  const shownFor = (cited: number) => spansInUse({ ...late.trace, spans }, new Set([cited])).map(({ name }) => name);
  expect(shownFor(5)).toEqual(['lease A1', 'lease B1', 'lease B7']);
  expect(shownFor(late.violatedAt)).toEqual(['lease A1', 'lease B2', 'lease B7']);
});

test.each(['', 'await etcd.leaseRevoke(ID)', 'await etcd.get(key); await etcd.get(key)'])(
  'two pollers whose tries overlap share one fold: %s',
  async (afterLosing) => {
    const trace = storyTraceOf(await played(etcd, etcdPoller(afterLosing), { starts: [0, 200, 210] }));
    expect(foldsOf(trace)[0]).toMatch(/^B and C: \d\d more rounds/);
    expect(unfolded(trace).length).toBeLessThan(45);
  },
);

test('a try with a slow answer stays in the picture', async () => {
  const troubles = [{ kind: 'slow-answer', at: 2_400, who: 1, call: 'any', nth: 1, ms: 900 }] as const;
  const trace = storyTraceOf(await played(etcd, etcdPoller(), { troubles }));
  const slow = trace.events.findIndex(({ at, sent }) => (sent?.[0]?.arrives?.[0] ?? 0) - at >= 900);
  expect(unfolded(trace)).toContain(slow);
});

test.each(['', 'await zk.delete(mine, -1)', 'await zk.close(); zk = null'])(
  'a ZooKeeper poller folds, although each try has a new znode: %s',
  async (afterLosing) => {
    const source = `export class Candidate {
      constructor(env) { this.env = env; }
      async start() {
        const { env } = this;
        for (let zk; ; await env.sleep(700)) {
          if (!zk) await new Promise((connected) => (zk = env.connect(connected)));
          const mine = await zk.create(env.election + '/n-', '', 'EPHEMERAL_SEQUENTIAL');
          if (mine.endsWith((await zk.getChildren(env.election)).sort()[0])) return env.lead(1);
          ${afterLosing};
        }
      }
      async stop() {}
    }`;
    expect(foldsOf(storyTraceOf(await played(zooKeeper, source)))).toEqual([
      expect.stringMatching(/^B: \d+ more rounds/),
    ]);
  },
);
