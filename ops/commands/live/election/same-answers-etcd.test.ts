// @slow
/** Seeded random calls, made on a real etcd through `live`'s client and on the judge's simulated one. */
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Compare, Etcd, Operation, WatchResponse } from '#content/katas/election-on-etcd/api.d.ts';
import type { Call as SimulatedCall, Store } from '#content/katas/election-on-etcd/world/calls.ts';
import { emptyStore, etcdService } from '#content/katas/election-on-etcd/world/service.ts';
import { type Random, randomOf } from '#grader/sim/random.ts';
import { realServers } from '../testing/real-servers.ts';
import { etcdOver, openEtcd } from './node/etcd-client.ts';
import { createTurns } from './node/turns.ts';

const servers = realServers('election-on-etcd');
const keys = ['jobs', 'jobs/', 'jobs/a', 'jobs/b', 'jobs/é', 'jobs0', 'jobs-2', 'jobs-2/x'];
const longWait = { timeout: 60_000, interval: 10 };

/** A rush stands for many calls, and no real server has it. */
type Call = Exclude<SimulatedCall, { name: 'rush' }>;

/** `leases` are the simulated ids of all leases so far, including those that have ended. */
function randomCall(random: Random, { revision }: Store, leases: readonly string[]): Call {
  const key = () => random.pick(keys);
  const value = () => random.pick(['', 'n1', 'n2']);
  const ID = () => random.pick(['5', ...leases.slice(-4)]);
  const lease = () => (random.chance(0.6) ? ID() : '0');
  const recent = (back: number) => Math.max(1, revision + 2 - random.below(back));
  const few = <T>(make: () => T): T[] => Array.from({ length: random.below(4) }, make);
  const operation = (): Operation =>
    random.pick<Operation>([
      { type: 'put', key: key(), value: value(), lease: lease() },
      { type: 'get', key: key(), prefix: random.chance(0.5) },
      { type: 'delete', key: key() },
    ]);
  const result = () => random.pick(['=', '!=', '<', '>'] as const);
  const compare = (): Compare =>
    random.pick<Compare>([
      { key: key(), target: 'createRevision', result: result(), value: random.pick([0, recent(10)]) },
      { key: key(), target: 'modRevision', result: result(), value: random.pick([0, recent(10)]) },
      { key: key(), target: 'version', result: result(), value: random.below(3) },
      { key: key(), target: 'lease', result: random.pick(['=', '!='] as const), value: lease() },
      { key: key(), target: 'value', result: random.pick(['=', '!='] as const), value: value() },
    ]);
  const put = (): Call => ({ name: 'put', key: key(), value: value(), lease: lease() });
  const txn = (): Call => ({ name: 'txn', compare: few(compare), success: few(operation), failure: few(operation) });
  return random.pick<Call>([
    put(),
    put(),
    put(),
    txn(),
    txn(),
    txn(),
    txn(),
    { name: 'leaseGrant', TTL: random.between(500, 600) },
    { name: 'leaseKeepAlive', ID: ID() },
    { name: 'leaseRevoke', ID: ID() },
    { name: 'get', key: key(), prefix: random.chance(0.5) },
    { name: 'delete', key: key() },
    { name: 'watch', key: key(), prefix: random.chance(0.5), startRevision: recent(12) },
    { name: 'compact', revision: recent(12) },
  ]);
}

function perform(etcd: Etcd, call: Exclude<Call, { name: 'watch' | 'compact' }>): Promise<unknown> {
  switch (call.name) {
    case 'leaseGrant':
      return etcd.leaseGrant(call.TTL);
    case 'leaseKeepAlive':
    case 'leaseRevoke':
      return etcd[call.name](call.ID);
    case 'get':
      return etcd.get(call.key, call);
    case 'put':
      return etcd.put(call.key, call.value, call);
    case 'delete':
      return etcd.delete(call.key);
    case 'txn':
      return etcd.txn({ compare: [...call.compare], success: call.success?.slice(), failure: call.failure?.slice() });
  }
}

/** A real server may split or join a watch's responses, so only their events and their ending are compared. */
const newsOf = (response: WatchResponse): unknown[] => (response.canceled ? [response] : response.events);

/** Refusals that the contract has no code for. */
const refusals = { DUPLICATE_KEY: /duplicate key/, COMPACTED: /compacted/, FUTURE_REVISION: /future revision/ };
const refusalOf = ({ code, message }: Error & { code?: string }) => ({
  error: Object.entries(refusals).find(([, words]) => words.test(message))?.[0] ?? code,
});

if (servers.length === 0) test.skip('a real etcd answers as the simulated one does @full');

describe.each(servers)('the etcd at $path', (installed) => {
  test.for([1, 2, 3])('the real and the simulated etcd answer 400 random calls alike, with seed %i', async (seed) => {
    const server = await installed.start();
    onTestFinished(server.remove);
    const client = openEtcd(server.address);
    onTestFinished(() => client.close());
    const turns = createTurns((error) => expect.unreachable(String(error)));
    const etcd = etcdOver(client, turns);
    const random = randomOf(seed);
    let store = emptyStore();
    let now = 0;
    const realIds = new Map<string, string>();
    const withRealIds = <T>(data: T): T =>
      JSON.parse(JSON.stringify(data), (_, value) => realIds.get(value) ?? value) as T;
    const watches = new Map<number, { real: unknown[]; simulated: unknown[]; cancel(): void }>();
    const outcomes = new Set<string>();
    let line = 0;

    async function take({ state, notices = [] }: ReturnType<typeof etcdService.expire>): Promise<void> {
      store = state;
      for (const { line, notice } of notices) watches.get(line)!.simulated.push(...withRealIds(newsOf(notice)));
      for (const { real, simulated } of watches.values()) await expect.poll(() => real, longWait).toEqual(simulated);
    }

    async function both(call: Call): Promise<void> {
      const step = etcdService.apply(store, call, { now, client: 0, line: ++line, draw: random.fraction() });
      const refused = 'error' in step.answer ? step.answer.error : undefined;
      outcomes.add(refused ?? call.name);
      if (call.name === 'watch') {
        const real: unknown[] = [];
        const { cancel } = etcd.watch(call.key, call, (response) => real.push(...newsOf(response)));
        watches.set(line, { real, simulated: [], cancel });
        if (step.notices?.[0]?.notice.canceled) outcomes.add('a compacted watch');
      } else {
        const asking = call.name === 'compact' ? client.kv.compact(call) : perform(etcd, withRealIds(call));
        const real = await asking.catch(refusalOf);
        if (call.name === 'leaseGrant' && 'ID' in step.answer) realIds.set(step.answer.ID, (real as { ID: string }).ID);
        const isSilent = !refused && (call.name === 'compact' || call.name === 'leaseRevoke');
        if (isSilent) expect(real ?? {}, JSON.stringify(call)).not.toHaveProperty('error');
        else expect(real, JSON.stringify(call)).toEqual(withRealIds(step.answer));
      }
      await take(step);
    }

    function cancelOldest(): void {
      const [oldest, { cancel }] = [...watches][0]!;
      cancel();
      watches.delete(oldest);
      store = etcdService.hangUp(store, oldest);
    }

    /** One transaction puts the keys. On a machine too slow for that, the lease is gone first and the test fails. */
    async function expire(): Promise<void> {
      await both({ name: 'leaseGrant', TTL: seed === 1 ? 1 : 3 });
      const lease = [...realIds.keys()].at(-1)!;
      const success = keys.slice(1, 4).map((key) => ({ type: 'put', key, value: '', lease }) as const);
      await both({ name: 'txn', compare: [], success });
      await expect.poll(async () => (await etcd.get(keys[1]!)).kvs, { ...longWait, interval: 100 }).toEqual([]);
      await take(etcdService.expire(store, (now += 4_000)));
      await both({ name: 'leaseKeepAlive', ID: lease });
    }

    for (let made = 1; made <= 400; made++) {
      const call = randomCall(random, store, [...realIds.keys()]);
      // A real watch that has not caught up when a compaction comes is cancelled, which is a race that no seed decides.
      if (call.name === 'compact') while (watches.size > 0) cancelOldest();
      await both(call);
      if (watches.size > 4) cancelOldest();
      if (made % 200 === 0) await expire();
    }
    while (watches.size > 0) cancelOldest();
    const calls = ['leaseGrant', 'leaseKeepAlive', 'leaseRevoke', 'get', 'put', 'delete', 'txn', 'watch', 'compact'];
    expect([...outcomes]).toEqual(expect.arrayContaining([...calls, 'LEASE_NOT_FOUND', 'a compacted watch']));
  });
});
