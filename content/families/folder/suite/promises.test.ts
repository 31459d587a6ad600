/** The judge keeps the contracts' promises in every schedule. @slow */
import { describe, expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { faultNames } from '#contract/folder/stages.ts';
import { byDepth } from '#contract/testing/depth.ts';
import type { Outcome } from '#grader/kit/scenario/scenario.ts';
import { answered } from './kit/checks.ts';
import type { Played } from './play/findings.ts';
import { traceOf } from './play/trace.ts';
import type { Seeded } from './schedules/seeded.ts';
import { described, echoing, lenient, toy } from './testing/toy.ts';

const count = byDepth(80, 3_000);
const answering = { ...lenient, eventually: { fine: answered } };

const playedWith = (faults: readonly string[]): Played[] =>
  range(count).map(toy(described({ faults }), echoing, answering).played);

describe.each(
  [[], ...faultNames.map((fault) => [fault]), ['loss', 'pauses'], faultNames].map((faults) => ({ faults })),
)('with the faults $faults', ({ faults }) => {
  test('a right program passes, and meets these faults and no others', () => {
    const all = playedWith(faults);
    expect(all.flatMap(({ findings }) => [...findings.values()])).toEqual([]);
    expect(new Set(all.flatMap(({ execution }) => [...execution.faults.kinds]))).toEqual(new Set(faults));

    const broken = all.flatMap(({ execution: { mail, cluster, outages, faults: log }, turns }) => {
      const lastOnLink = new Map<string, number>();
      const firstCopies = new Set(turns.flatMap(({ received }) => received ?? []));
      const isOvertaken = [...firstCopies].some(({ id, from, to }) => {
        const isLate = id < (lastOnLink.get(`${from} ${to}`) ?? 0);
        lastOnLink.set(`${from} ${to}`, id);
        return isLate;
      });
      const calmFrom = Math.max(log.endedAt, ...cluster.startsAt);
      const calm = mail.letters.filter(({ sentAt }) => sentAt > calmFrom);
      // Leader changes may end while messages are still held.
      const isSlow = calm.some(({ arrivals: [at], sentAt, fate }) => fate !== 'slow' && !(at! <= sentAt + 10));
      const losesOwn = mail.letters.some(({ flight: { from, to }, fate }) => from === to && fate === 'lost');
      const gone = cluster.tags.filter((node) => outages.isGone(node)).length;
      return [
        isOvertaken && !faults.includes('reordering') && 'a message is overtaken',
        isSlow && 'a message is slow after the last fault',
        losesOwn && !faults.includes('loss') && 'a partition parts a node from itself',
        gone >= cluster.ids.length / 2 && 'no majority survives',
      ].filter(Boolean);
    });
    expect(broken).toEqual([]);
  });
});

test('a program that never answers has at most 20 requests open, each with an id of its own', () => {
  const { played } = toy(described({ faults: faultNames }), 'export class Node { get() {} put() {} receive() {} }');
  const all = range(300).map((index) => played(index).execution);
  expect(Math.max(...all.map(({ clients }) => clients.open))).toBe(20);
  for (const { decided } of all) {
    const ids = decided.flatMap((one) => (one.kind === 'request' ? [one.id] : []));
    expect(new Set(ids).size).toBe(ids.length);
  }
});

test('requests without replies come at most 20 at a time, with the time to settle in between', () => {
  const description = described({ faults: ['loss', 'crashes'], survivors: 'any', operations: { note: {} } });
  const source = 'export class Node { note() {} receive() {} }';
  const { played, scheduleAt } = toy(description, source, { ...lenient, request: () => ({ operation: 'note' }) });
  const all = range(200).map(played);
  const times = all.map(({ turns }) => turns.filter(({ kind }) => kind === 'local').map(({ at }) => at));
  expect(Math.max(...times.map(({ length }) => length))).toBeGreaterThan(40);
  for (const list of times)
    for (const [nth, at] of list.slice(20).entries()) expect(at - list[nth]!).toBeGreaterThan(500);
  const random = all.filter((_, index) => (scheduleAt(index).schedule as Seeded).style !== 'leaders');
  expect(random.every(({ hasSettled }) => hasSettled)).toBe(true);
});

test('a node crashes between any two of its calls, and its later calls have no effect', () => {
  const source = `export class Node {
    constructor(env) { this.env = env; }
    get(request) { const { env } = this; env.send(env.id, 1); env.disk.save(request); env.tell(1); env.reply(request, 0); }
    put(request) { this.env.reply(request, null); }
    receive() {}
  }`;
  const { played } = toy(described({ faults: ['restarts'] }), source);
  const cutShort = range(300)
    .flatMap((index) => traceOf(played(index)).events)
    .filter(({ ledger }) => ledger?.['cutShort']);
  const done = cutShort.map(({ sent, ledger }) => [sent, ledger!['saved'], ledger!['outputs'], ledger!['replies']]);
  expect(new Set(done.map((calls) => calls.map((call) => Number(call !== undefined)).join('')))).toEqual(
    new Set(['1000', '1100', '1110']),
  );
});

test('nodes start at different times, and have ids with gaps', () => {
  const clusters = playedWith([]).map(({ execution }) => execution.cluster);
  expect(clusters.some(({ startsAt }) => Math.max(...startsAt) > 100)).toBe(true);
  expect(clusters.some(({ ids }) => Math.max(...ids) >= ids.length)).toBe(true);
  expect(new Set(clusters.map(({ ids }) => ids.length))).toEqual(new Set([1, 2, 3, 4, 5]));
});

test.each([
  ['replies', described({ faults: faultNames }), echoing, lenient],
  [
    'groups',
    described({ faults: faultNames, nodes: undefined, groups: { a: { size: 1 }, b: { size: 3 } } }),
    echoing,
    lenient,
  ],
  [
    'no replies',
    described({ faults: faultNames, survivors: 'any', operations: { note: {} } }),
    `export class Node {
      constructor(env) { this.env = env; }
      note() { this.receive(0, 0); }
      receive(_, hops) { this.env.tell(hops); if (hops < 2) for (const to of this.env.peers) this.env.send(to, hops + 1); }
    }`,
    { ...lenient, request: () => ({ operation: 'note' }) },
  ],
])(
  'with %s, a seeded execution that is written out and stored plays the same again',
  (_, description, source, suite) => {
    const { play, scheduleAt, fromData } = toy(description, source, suite);
    for (const index of range(count)) {
      const seeded = scheduleAt(index);
      const first = play(seeded);
      const [script] = seeded.smaller({
        kind: 'crashed',
        observed: first.kind === 'played' ? first.kept() : first.crash.observed,
      });
      const again = play(fromData(JSON.parse(JSON.stringify(script!.asData()))));
      const events = (outcome: Outcome) =>
        (outcome.kind === 'played' ? traceOf(outcome.observed as Played) : outcome.crash.trace!).events
          .filter(({ ledger }) => !ledger?.['deadline'])
          .map(({ at, node, kind, message }) => `${at} ${node} ${kind} ${message?.id}`);
      const expected = events(first);
      expect(events(again).slice(0, expected.length), JSON.stringify(seeded.schedule)).toEqual(expected);
    }
  },
);

test.each([
  [{ kind: 'lost', message: 1 }, 'this kata has no loss'],
  [{ kind: 'crash', at: 5, node: 3 }, 'node must be an integer from 0 to 0'],
  [{ kind: 'request', at: 5, node: 0, name: 0, id: 1, operation: 'put', given: '["1"]' }, '`value` must be an integer'],
  [
    { kind: 'request', at: 5, node: 0, name: 0, id: 1, operation: 'put', given: '[' },
    'given must be the JSON of a list',
  ],
])('a stored schedule with %j is refused', (entry, why) => {
  const head = { kind: 'cluster', ids: [0], tags: [0], startsAt: [0], seed: 1, namesNodes: false };
  expect(() => toy(described(), echoing).fromData([head, entry])).toThrow(why);
});

test.each(['chain', 'siege', 'relay', 'marathon'])(
  'a stored schedule of the released style %s still plays',
  (style) => {
    const { play, fromData } = toy(described({ faults: faultNames }), echoing, answering);
    const outcome = play(fromData([{ kind: 'seeded', stage: 6, style, size: 3, seed: 1 }]));
    expect(outcome).toMatchObject({ kind: 'played', findings: new Map() });
    expect(traceOf((outcome as { observed: Played }).observed).events.length).toBeGreaterThan(3);
  },
);

test('a message arrives before a timer of the same time that its event set later, and after one that it set earlier', () => {
  const source = `export class Node {
    constructor(env) { this.env = env; env.setTimer(10, () => env.tell(1)); env.send(env.id, 2); env.setTimer(10, () => env.tell(3)); }
    get() {}
    put() {}
    receive(_, nth) { this.env.tell(nth); }
  }`;
  const { entries } = toy(described({ nodes: { min: 1, max: 1 } }), source).played(0).execution.clients;
  expect(entries.flatMap(({ witnessed }) => (witnessed.kind === 'output' ? [witnessed['value']] : []))).toEqual([
    1, 2, 3,
  ]);
});
