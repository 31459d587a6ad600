import { expect, test } from 'vitest';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import type { Fate } from '#grader/sim/service/network.ts';
import { World } from '#grader/sim/service/world.ts';
import type { Environment, ZooKeeper } from '../api.d.ts';
import type { ZooKeeperTypes } from './calls.ts';
import { connectOn } from './connect.ts';
import { emptyServer, service } from './service.ts';

interface Scene {
  world: World<ZooKeeperTypes>;
  zk: ZooKeeper;
  connect: Environment['connect'];
  note: (what: unknown) => void;
  /** Runs the program's code at that time. */
  at: (time: number, action: () => unknown) => void;
}

/**
 * Returns the states that one client heard in 12 s, and what its program noted, each after its time. T is 3 s, a message
 * takes 10 ms, and the first reconnection waits 50 ms. A fate strikes the first call of its name.
 */
async function play(program: (scene: Scene) => unknown, fates: Record<string, Fate> = {}): Promise<string[]> {
  const noted: string[] = [];
  const left = new Map(Object.entries(fates));
  const world = new World<ZooKeeperTypes>({
    service,
    state: emptyServer,
    seed: 1,
    latencyMs: [10, 10],
    programs: subjectOf(inProcessProgram('')),
    fateOf(_client, name) {
      const fate = left.get(name);
      left.delete(name);
      return fate;
    },
    afterTurn: () => undefined,
  });
  const note = (what: unknown): void => void noted.push(`${world.now} ${String(what)}`);
  world.start(0, (process) => {
    const connect = connectOn({ world, process, timeoutMs: 3_000, random: () => 0 }) as Environment['connect'];
    const at: Scene['at'] = (time, action) => void process.after(time, () => process.tell(action));
    process.tell(() => program({ world, zk: connect(note), connect, note, at }));
  });
  world.at(12_000, () => world.end());
  await inTime(world.run());
  return noted;
}

const codeOf = (error: unknown): string => (error as { code: string }).code;

test('a client refuses calls until CONNECTED gives it a session, which its pings keep alive', async () => {
  const noted = await play(({ zk, note, at }) => {
    note(zk.sessionId);
    void zk.exists('/').catch(codeOf).then(note);
    at(100, () => zk.create('/a', '', 'EPHEMERAL'));
    at(11_000, async () => note((await zk.exists('/a'))?.ephemeralOwner === zk.sessionId));
  });
  expect(noted).toEqual(['0 null', '5 CONNECTION_LOSS', '20 CONNECTED', '11020 true']);
});

test('DISCONNECTED counts from the sending of the last answered call, and EXPIRED waits for the server', async () => {
  const program = ({ world, zk, note, at }: Scene): void => {
    at(100, () => zk.exists('/'));
    world.at(1_000, () => world.cut(0, 'both', 8_000, 8_000));
    at(10_000, () => zk.exists('/').catch(codeOf).then(note));
  };
  expect(await play(program, { exists: { kind: 'slow-answer', ms: 800 } })).toEqual([
    '20 CONNECTED',
    '2100 DISCONNECTED',
    expect.stringMatching(/^9\d{3} EXPIRED$/),
    '10005 SESSION_EXPIRED',
  ]);
});

test('after a long pause DISCONNECTED comes first, and an answer that waited is lost', async () => {
  const noted = await play(({ world, zk, note, at }) => {
    at(100, () => zk.exists('/').catch(codeOf).then(note));
    at(200, () => note('timer'));
    world.at(105, () => world.pause(0, 2_000, () => undefined));
  });
  expect(noted.slice(1)).toEqual(['2105 DISCONNECTED', '2105 CONNECTION_LOSS', '2105 timer', '2175 CONNECTED']);
});

test.each([
  ['lost-call', ''],
  ['lost-answer', 'n-0000000000'],
] as const)('after a %s, a create rejects and the children are "%s"', async (kind, children) => {
  const program = ({ zk, note, at }: Scene): void => {
    at(100, () => zk.create('/n-', '', 'EPHEMERAL_SEQUENTIAL').catch(codeOf).then(note));
    at(1_000, () => zk.getChildren('/').then(note));
  };
  const noted = await play(program, { create: { kind, ms: 0 } });
  expect(noted.map((line) => line.replace(/^\d+ /, ''))).toEqual([
    'CONNECTED',
    'DISCONNECTED',
    'CONNECTION_LOSS',
    'CONNECTED',
    children,
  ]);
});

test('a watcher is called once, before the answer that shows the change', async () => {
  const noted = await play(({ zk, note, at }) =>
    at(100, async () => {
      await zk.exists('/a', ({ type }) => note(type));
      note(await zk.create('/a', '', 'EPHEMERAL'));
      await zk.delete('/a');
    }),
  );
  expect(noted.slice(1)).toEqual(['140 NODE_CREATED', '140 /a']);
});

test('a watch whose event was lost fires after CONNECTED, even if setting it again fails once', async () => {
  const program = ({ zk, note, at }: Scene): void =>
    at(100, async () => {
      await zk.getChildren('/', ({ type }) => note(type));
      await zk.create('/a', '', 'EPHEMERAL').catch(codeOf);
    });
  const noted = await play(program, {
    notice: { kind: 'lost-answer', ms: 0 },
    setWatches: { kind: 'lost-call', ms: 0 },
  });
  expect(noted.map((line) => line.replace(/^\d+ /, ''))).toEqual([
    'CONNECTED',
    'DISCONNECTED',
    'CONNECTED',
    'DISCONNECTED',
    'CONNECTED',
    'NODE_CHILDREN_CHANGED',
  ]);
});

test('after a close that is lost, the client is silent and its session expires', async () => {
  const program = ({ zk, connect, note, at }: Scene): void => {
    const other = connect(() => undefined);
    at(50, () => zk.create('/a', '', 'EPHEMERAL'));
    at(100, () => zk.close().catch(codeOf).then(note));
    at(200, () => zk.exists('/').catch(codeOf).then(note));
    for (const time of [3_000, 4_100]) at(time, () => other.getChildren('/').then(note));
  };
  expect(await play(program, { close: { kind: 'lost-call', ms: 0 } })).toEqual([
    '20 CONNECTED',
    '111 CONNECTION_LOSS',
    '205 SESSION_EXPIRED',
    '3020 a',
    '4120 ',
  ]);
});

test.each<[string, (scene: Scene) => unknown]>([
  ['exists takes a whole path first', ({ zk }) => zk.exists('n-0000000007')],
  ['no name in a path may be empty', ({ zk }) => zk.create('/jobs/', '', 'EPHEMERAL')],
  ['a path of 201 characters', ({ zk }) => zk.getData('/'.padEnd(201, 'a'))],
  ['printable ASCII', ({ zk }) => zk.getData('/\n')],
  ['create takes a mode third', ({ zk }) => zk.create('/a', '', 'ephemeral' as never)],
  ['create takes a string as its data', ({ zk }) => zk.create('/a', {} as never, 'EPHEMERAL')],
  ['1001 characters of data', ({ zk }) => zk.create('/a', 'a'.repeat(1_001), 'EPHEMERAL')],
  ['takes a function as its watcher', ({ zk }) => zk.getChildren('/', true as never)],
  ['a whole number as its version', ({ zk }) => zk.delete('/a', 0.5)],
  ['connect needs a listener', ({ connect }) => connect(undefined as never).close()],
  ['20 sessions still open', ({ connect, note }) => Array.from({ length: 20 }, () => connect(note))],
])('a misuse ends the execution with "%s"', async (words, program) => {
  await expect(play(program)).rejects.toThrow(words);
});
