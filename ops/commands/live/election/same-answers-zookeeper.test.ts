// @slow
/** Seeded random calls, made on a real ZooKeeper through `live`'s client and on the judge's simulated one. */
import { describe, expect, onTestFinished, test } from 'vitest';
import type { WatchedEvent, Watcher, ZooKeeper } from '#content/katas/election-on-zookeeper/api.d.ts';
import type { Call, Granted, Operation, Server } from '#content/katas/election-on-zookeeper/world/calls.ts';
import { emptyServer, service } from '#content/katas/election-on-zookeeper/world/service.ts';
import { type Random, randomOf } from '#grader/sim/random.ts';
import { realServers } from '../testing/real-servers.ts';
import { openRelay } from '../testing/relay.ts';
import { createTurns } from './node/turns.ts';
import { connectZooKeeper } from './node/zookeeper-client.ts';

const servers = realServers('election-on-zookeeper');
const longWait = { timeout: 60_000, interval: 10 };
const modes = ['PERSISTENT', 'EPHEMERAL', 'PERSISTENT_SEQUENTIAL', 'EPHEMERAL_SEQUENTIAL'] as const;

/** Leaves the root alone, because a real one has children of its own. */
function randomOperation(random: Random, { znodes }: Server): Operation {
  const usual = ['/jobs', '/jobs', '/jobs/a', '/jobs/b', '/jobs/a/x', '/jobs/b/x'];
  const path = random.pick(random.chance(0.6) ? usual : ['/jobs', ...znodes.slice(1).map((znode) => znode.path)]);
  const mode = path === '/jobs' ? 'PERSISTENT' : random.pick(modes);
  const data = random.pick(['', 'n1', 'é']);
  const watch = random.chance(0.6);
  if (random.chance(0.02)) return { name: 'close' };
  return random.pick<Operation>([
    { name: 'create', path, data, mode },
    { name: 'create', path, data, mode },
    { name: 'create', path: `${path}/${random.pick(['', 'n-'])}`, data, mode: 'EPHEMERAL_SEQUENTIAL' },
    { name: 'exists', path, watch },
    { name: 'getData', path, watch },
    { name: 'getChildren', path, watch },
    { name: 'delete', path, version: -1 },
    { name: 'delete', path, version: random.pick([-1, 0, 1]) },
  ]);
}

function perform(session: ZooKeeper, operation: Operation, watcher: Watcher): Promise<unknown> {
  switch (operation.name) {
    case 'create':
      return session.create(operation.path, operation.data, operation.mode);
    case 'delete':
      return session.delete(operation.path, operation.version);
    case 'close':
      return session.close();
    default:
      return session[operation.name](operation.path, operation.watch ? watcher : undefined);
  }
}

const sentence = ({ type, path }: WatchedEvent): string => `${type} ${path}`;
const inNoOrder = (value: unknown): unknown => (Array.isArray(value) ? (value as string[]).toSorted() : value);

interface Pair {
  line: number;
  id: string;
  session: ZooKeeper;
  watcher: Watcher;
  heard: { real: string[]; simulated: string[] };
}

if (servers.length === 0) test.skip('a real ZooKeeper answers as the simulated one does @full');

describe.each(servers)('the ZooKeeper at $path', (installed) => {
  test.for([1, 2, 3])(
    'the real and the simulated ZooKeeper answer 600 random calls alike, with seed %i',
    async (seed) => {
      const server = await installed.start();
      onTestFinished(server.remove);
      const turns = createTurns((error) => expect.unreachable(String(error)));
      const random = randomOf(seed);
      let state = emptyServer;
      let now = 0;
      let lines = 0;
      const pairs: Pair[] = [];
      const realIds = new Map<string, string | null>();
      const outcomes = new Set<string>();

      function take({ state: next, notices = [] }: ReturnType<typeof service.expire>): void {
        state = next;
        for (const { line, notice } of notices) {
          pairs.find((pair) => pair.line === line)!.heard.simulated.push(sentence(notice));
          outcomes.add(notice.type);
        }
      }

      function simulate(call: Call, line: number) {
        const step = service.apply(state, call, { now, client: 0, line, draw: random.fraction() });
        take(step);
        return step.answer;
      }

      async function open(address = server.address, timeoutMs = 60_000): Promise<Pair> {
        const session = connectZooKeeper({ address, timeoutMs }, turns, () => {});
        onTestFinished(() => void session.close().catch(() => {}));
        await expect.poll(() => session.sessionId, longWait).not.toBeNull();
        const granted = simulate({ name: 'connect', session: null, timeoutMs }, ++lines) as { value: Granted };
        realIds.set(granted.value.session, session.sessionId);
        const heard: Pair['heard'] = { real: [], simulated: [] };
        const watcher: Watcher = (event) => void heard.real.push(sentence(event));
        return { line: lines, id: granted.value.session, session, watcher, heard };
      }

      /** A session hears of a change before any later answer, so each answer is the moment to compare its events. */
      async function both({ line, id, session, watcher, heard }: Pair, operation: Operation): Promise<void> {
        const answer = simulate({ ...operation, session: id }, line);
        const real = await perform(session, operation, watcher).then(inNoOrder, ({ code }: { code: string }) => code);
        const value = 'error' in answer ? answer.error : inNoOrder(answer.value);
        outcomes.add('error' in answer ? answer.error : operation.name);
        const expected: unknown = JSON.parse(JSON.stringify({ value }), (_, one) => realIds.get(one) ?? one);
        expect({ value: real }, JSON.stringify(operation)).toEqual(expected);
        // A session's znodes go in no order, and a session that is closing hears nothing.
        const events = [heard.real, heard.simulated].map((list) => list.splice(0).sort());
        if (operation.name !== 'close') expect(events[0], JSON.stringify(operation)).toEqual(events[1]);
      }

      async function expire(): Promise<void> {
        const relay = await openRelay(server.address);
        const doomed = await open(relay.address, 4_000);
        await both(doomed, { name: 'create', path: '/doomed', data: '', mode: 'EPHEMERAL' });
        await both(doomed, { name: 'create', path: '/jobs/n-', data: '', mode: 'EPHEMERAL_SEQUENTIAL' });
        await both(pairs[0]!, { name: 'exists', path: '/doomed', watch: true });
        relay.cut();
        await expect.poll(() => pairs[0]!.session.exists('/doomed'), { ...longWait, interval: 100 }).toBeNull();
        take(service.expire(state, (now += 5_000)));
        relay.mend();
        const look = () => doomed.session.exists('/doomed').catch(({ code }: { code: string }) => code);
        await expect.poll(look, longWait).toBe('SESSION_EXPIRED');
        await both(doomed, { name: 'exists', path: '/doomed', watch: false });
      }

      while (pairs.length < 3) pairs.push(await open());
      for (let made = 1; made <= 600; made++) {
        const at = random.below(3);
        const operation = randomOperation(random, state);
        await both(pairs[at]!, operation);
        if (operation.name === 'close') pairs[at] = await open();
        if (made % 250 === 0) await expire();
      }
      expect([...outcomes].sort()).toEqual([
        'BAD_VERSION',
        'NODE_CHILDREN_CHANGED',
        'NODE_CREATED',
        'NODE_DELETED',
        'NODE_EXISTS',
        'NOT_EMPTY',
        'NO_CHILDREN_FOR_EPHEMERALS',
        'NO_NODE',
        'SESSION_EXPIRED',
        'close',
        'create',
        'delete',
        'exists',
        'getChildren',
        'getData',
      ]);
    },
  );
});
