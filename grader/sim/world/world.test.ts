import { describe, expect, test } from 'vitest';
import { Misuse } from '../misuse.ts';
import { lasting } from './faults.ts';
import type { Instance, Observer, Protocol, NodeStep, WorldSchedule } from './schedule.ts';
import { World } from './world.ts';

/** Messages and disks that are plain numbers. */
const numbers: Protocol<number, number> = {
  readMessage(raw) {
    if (typeof raw !== 'number') throw new Misuse('send was called with something that is no number.');
    return raw;
  },
  copyMessage: (message) => message,
  readDisk: Number,
  copyDisk: (disk) => disk,
};

interface Environment {
  id: number;
  peers: readonly number[];
  send(to: number, message: unknown): void;
  setTimer(milliseconds: number, callback: () => void): number;
  clearTimer(timer: number): void;
  random(): number;
  now(): number;
  disk: { load(): number | null; save(state: number): void };
}
type Make = (environment: Environment, log: (line: string) => void) => Partial<Instance<number>>;

const calm = { delayMinMs: 5, delayMaxMs: 5, loss: 0, duplication: 0, spike: 0, spikeMs: 0 };

function play(make: Make, changes: Partial<WorldSchedule<number>> = {}, fatalSave?: number) {
  const lines: string[] = [];
  const schedule: WorldSchedule<number> = {
    ids: [0, 1],
    disks: [null, null],
    seed: 1,
    commonDraws: 0,
    network: calm,
    faults: [],
    moments: [],
    fates: null,
    calmAt: Infinity,
    endAt: 100,
    ...changes,
  };
  const observer: Observer<number, number> = {
    create(node, environment) {
      const handlers = make(environment as Environment, (line) => lines.push(`${world.now} node ${node} ${line}`));
      return { start: () => undefined, receive: () => undefined, ...handlers };
    },
    afterStep: (step: NodeStep<number, number>) => {
      if (step.kind === 'crash' || step.kind === 'pause' || step.kind === 'resume')
        lines.push(`${step.at} node ${step.node} ${step.kind}`);
      return true;
    },
    crashesBeforeSaving: (_node, state) => state === fatalSave,
    scripted: () => undefined,
    moment: () => undefined,
  };
  const world = new World(numbers, observer);
  const ending = world.execute(schedule, []);
  return { lines, ending, fates: world.fates() };
}

/** Node 0 sends 1, 2, 3, …, one every 10 ms. Both nodes log what they receive. */
const counting: Make = (environment, log) => ({
  start() {
    let count = 0;
    const next = () => {
      environment.send(environment.peers[0]!, ++count);
      environment.setTimer(10, next);
    };
    if (environment.id === 0) next();
  },
  receive: (from, message) => log(`got ${message} from ${from}`),
});

describe('the network', () => {
  test('the network delivers a message after its delay, in virtual time', () => {
    expect(play(counting, { endAt: 30 }).lines).toEqual([
      '5 node 1 got 1 from 0',
      '15 node 1 got 2 from 0',
      '25 node 1 got 3 from 0',
    ]);
  });

  test('a cut link loses messages in one direction until it heals', () => {
    const faults = lasting({ kind: 'cut', at: 5, node: 0, to: 1 }, 15);
    expect(play(counting, { faults, endAt: 30 }).lines).toEqual(['5 node 1 got 1 from 0', '25 node 1 got 3 from 0']);
    const other = faults.map((fault) => ({ ...fault, node: 1, to: 0 }));
    expect(play(counting, { faults: other, endAt: 30 }).lines).toHaveLength(3);
  });

  test('random losses, duplicates and reorderings replay exactly from their log', () => {
    const network = { ...calm, loss: 0.3, duplication: 0.3, spike: 0.3, spikeMs: 60 };
    const found = play(counting, { network, endAt: 400 });
    expect(found.fates.filter(({ outcome }) => outcome === 'drop').length).toBeGreaterThan(3);
    expect(found.fates.filter(({ duplicate }) => duplicate !== undefined).length).toBeGreaterThan(3);
    const received = found.lines.map((line) => Number(/got (\d+)/.exec(line)?.[1]));
    expect(received).not.toEqual(received.toSorted((a, b) => a - b));
    expect(play(counting, { network, fates: found.fates, endAt: 400 }).lines).toEqual(found.lines);
  });

  test('the network loses no message once the faults have ended', () => {
    const network = { ...calm, loss: 1 };
    expect(play(counting, { network, calmAt: 0, endAt: 30 }).lines).toHaveLength(3);
  });
});

test('a node that crashes between two saves keeps the first, and sends nothing after the crash', () => {
  const saving: Make = ({ id, disk, send }, log) => ({
    start() {
      if (id !== 0) return;
      if (disk.load() !== null) return log(`finds ${disk.load()}`);
      for (const state of [1, 2, 3]) {
        disk.save(state);
        send(1, state);
      }
    },
    receive: (_from, message) => log(`got ${message}`),
  });
  const { lines } = play(saving, { faults: [{ kind: 'restart', at: 9, node: 0 }] }, 2);
  expect(lines).toEqual(['0 node 0 crash', '5 node 1 got 1', '9 node 0 finds 1']);
});

describe('a node', () => {
  const waiting: Make = (environment, log) => ({
    start() {
      log(`starts with ${environment.disk.load()} at its ${environment.now()}`);
      environment.disk.save((environment.disk.load() ?? 0) + 1);
      environment.setTimer(20, () => log(`timer at its ${environment.now()}`));
    },
    receive: (_, message) => log(`got ${message}`),
  });

  test('a node that crashes keeps its disk, but not its timers or its clock', () => {
    const faults = lasting({ kind: 'crash', at: 10, node: 1 }, 15);
    expect(play(waiting, { faults, endAt: 60 }).lines.filter((line) => line.includes('node 1'))).toEqual([
      '0 node 1 starts with null at its 0',
      '10 node 1 crash',
      '15 node 1 starts with 1 at its 0',
      '35 node 1 timer at its 20',
    ]);
  });

  test('a paused node gets everything late and in order, while its clock goes on', () => {
    const faults = lasting({ kind: 'pause', at: 10, node: 1 }, 40);
    const make: Make = (environment, log) => ({
      ...waiting(environment, log),
      ...(environment.id === 0 ? counting(environment, log) : {}),
    });
    expect(play(make, { faults, endAt: 45 }).lines).toEqual([
      '0 node 1 starts with null at its 0',
      '5 node 1 got 1',
      '10 node 1 pause',
      '40 node 1 resume',
      '40 node 1 got 2',
      '40 node 1 timer at its 40',
      '40 node 1 got 3',
      '40 node 1 got 4',
      '45 node 1 got 5',
    ]);
  });

  test('a cleared timer never fires', () => {
    const make: Make = (environment, log) => ({
      start() {
        const timer = environment.setTimer(10, () => log('never'));
        environment.setTimer(5, () => environment.clearTimer(timer));
      },
    });
    expect(play(make).lines).toEqual([]);
  });

  test('a timer’s handle is never falsy, even after a restart', () => {
    const make: Make = (environment, log) => {
      let timer: number | null = null;
      const set = (what: string) => {
        if (timer) environment.clearTimer(timer);
        timer = environment.setTimer(10, () => log(what));
      };
      return {
        start() {
          set('never');
          set('the second timer');
        },
      };
    };
    const faults = lasting({ kind: 'crash', at: 20, node: 1 }, 25);
    expect(play(make, { faults }).lines).toEqual([
      '10 node 0 the second timer',
      '10 node 1 the second timer',
      '20 node 1 crash',
      '35 node 1 the second timer',
    ]);
  });

  test('each node draws its own numbers, unless the schedule makes their first ones equal', () => {
    const make: Make = (environment, log) => ({ start: () => log(`${environment.random()} ${environment.random()}`) });
    const drawn = (commonDraws: number) => play(make, { commonDraws }).lines.map((line) => line.split(' ').slice(3));
    const [own0, own1] = drawn(0) as [string[], string[]];
    expect(own0[0]).not.toBe(own1[0]);
    const [common0, common1] = drawn(1) as [string[], string[]];
    expect(common0[0]).toBe(common1[0]);
    expect(common0[1]).not.toBe(common1[1]);
  });
});

describe('misuse of the environment', () => {
  const noPeer = 'send was called with 7 as the receiver, which is not a peer. Its peers are 1.';
  let kept: Environment | undefined;

  /** Each node does `act` when it starts. */
  function refuses(what: string, act: (environment: Environment) => unknown, message: string): void {
    test(`the world ends an execution after ${what}, and says why`, () => {
      const { ending } = play((environment) => ({ start: () => act(environment) }));
      expect(ending).toMatchObject({ kind: 'misused', message });
    });
  }

  function hidingTheError({ send }: Environment): void {
    try {
      send(7, 1);
    } catch {
      // Hidden.
    }
  }

  function flooding({ setTimer }: Environment): void {
    const again = (): void => void setTimer(0, again);
    again();
  }

  refuses('a receiver that is not a peer', ({ send }) => send(7, 1), noPeer);
  refuses('an error that the node catches', hidingTheError, noPeer);
  refuses(
    'the node itself as receiver',
    ({ send, id }) => send(id, 1),
    'send was called with 0 as the receiver, which is the node’s own id: a node can only send to its peers. Its peers are 1.',
  );
  refuses(
    'a malformed message',
    ({ send, peers }) => send(peers[0]!, 'hello'),
    'send was called with something that is no number.',
  );
  refuses(
    'a promise',
    async () => undefined,
    'start() returned a promise. Handlers in this kata are synchronous: remove async and await.',
  );
  refuses(
    'another node’s environment',
    (environment) => void (kept ? kept.now() : (kept = environment)),
    'now was called outside the node’s handlers.',
  );
  refuses(
    'a call from a value that another call reads',
    ({ disk, now }) => disk.save({ valueOf: () => now() } as never),
    'now was called before another call to the environment had returned.',
  );
  refuses(
    'a delay that is not a number',
    ({ setTimer }) => setTimer(undefined as never, () => undefined),
    'setTimer was called with undefined as its delay: pass a non-negative number of milliseconds.',
  );
  refuses(
    'a callback before its delay',
    ({ setTimer }) => setTimer((() => undefined) as never, 150 as never),
    'setTimer was called with a function first: pass the delay in milliseconds, then the callback.',
  );
  refuses(
    'endless timers',
    flooding,
    'More than 60,000 events within 0 virtual ms: your code sends messages or sets timers too often.',
  );

  test('a 1 ms ticker that runs for a minute does not count as a flood of events', () => {
    let ticks = 0;
    const ticking: Make = ({ setTimer }) => ({
      start() {
        const tick = (): void => {
          ticks += 1;
          setTimer(1, tick);
        };
        setTimer(1, tick);
      },
    });
    expect(play(ticking, { endAt: 60_000 }).ending).toEqual({ kind: 'ended' });
    expect(ticks).toBe(120_000);
  });

  test('a recorded message is always sent, however little stack its sender had left', () => {
    let received = 0;
    const make: Make = (environment) => ({
      start() {
        if (environment.id === 1) return;
        let left = 200;
        const down = (): void => {
          try {
            down();
          } catch {
            // Hardly any stack is left here: one call may be cut short anywhere, and the next may still finish.
          }
          try {
            if (left-- > 0) environment.send(1, left);
          } catch {
            // Catching the error must not help either.
          }
          try {
            environment.now();
          } catch {
            // The next frame up has more.
          }
        };
        down();
      },
      receive: () => void received++,
    });
    const { ending, fates } = play(make);
    if (ending.kind === 'ended') expect(received).toBe(fates.length);
    else expect(ending).toMatchObject({ kind: 'misused' });
  });

  test('the world reports a handler’s error unchanged', () => {
    const thrown = new Error('boom');
    const start = () => {
      throw thrown;
    };
    expect(play(() => ({ start })).ending).toEqual({ kind: 'threw', thrown });
  });
});
