/**
 * Environments are reused, so a node must neither find anything from an earlier node in one, nor be able to leave
 * anything.
 */
import { expect, test } from 'vitest';
import type { Observer, Protocol, WorldSchedule } from './schedule.ts';
import { World } from './world.ts';

const texts: Protocol<string, string> = {
  readMessage: String,
  copyMessage: (text) => text,
  readDisk: String,
  copyDisk: (text) => text,
};
const network = { delayMinMs: 1, delayMaxMs: 1, loss: 0, duplication: 0, spike: 0, spikeMs: 0 };

interface Environment {
  id: number;
  peers: readonly number[];
  groups?: Record<string, readonly number[]>;
  random(): number;
  now(): number;
  setTimer(milliseconds: number, callback: () => void): number;
  disk: { load(): string | null; save(state: string): void };
}

/** Executes schedules in one world, one after the other; `node` is what every node does when it starts. */
function inOneWorld(schedules: readonly Partial<WorldSchedule<string>>[], node: (environment: Environment) => void) {
  const observer: Observer<string, string> = {
    create: (_, environment) => ({ start: () => node(environment as Environment), receive: () => undefined }),
    afterStep: () => true,
    scripted: () => undefined,
    moment: () => undefined,
  };
  const world = new World(texts, observer);
  const calm = { seed: 1, commonDraws: 0, network, faults: [], moments: [], fates: null, calmAt: 0, endAt: 50 };
  return schedules.map((changes) => world.execute({ ids: [0, 1], disks: [], ...calm, ...changes }, []));
}

test('every part of an environment is frozen', () => {
  const unfrozen: string[] = [];
  const look = (path: string, value: unknown): void => {
    if (typeof value !== 'function' && (typeof value !== 'object' || value === null)) return;
    if (!Object.isFrozen(value)) unfrozen.push(path);
    for (const key of Reflect.ownKeys(value)) look(`${path}.${String(key)}`, Reflect.get(value, key));
  };
  inOneWorld([{}, { ids: [5, 3, 8] }, { groups: { left: [0], right: [1] } }], (environment) =>
    look(`environment of ${environment.id}`, environment),
  );
  expect(unfrozen).toEqual([]);
});

test('an environment’s id, peers, draws, clock, timers and disk follow the current schedule', () => {
  const seen: unknown[] = [];
  const schedules = [{}, { ids: [1, 0] }, { ids: [0, 1, 2], seed: 2 }, {}];
  inOneWorld(schedules, ({ id, peers, random, now, setTimer, disk }) => {
    seen.push([id, [...peers], random(), now(), disk.load(), setTimer(5, () => undefined)]);
    disk.save(`of ${id}`);
  });
  const first = seen.slice(0, 2);
  expect(seen.slice(-2)).toEqual(first);
  const places = seen.map((line) => JSON.stringify((line as unknown[]).slice(0, 2)));
  expect(places.join(' ')).toBe('[0,[1]] [1,[0]] [1,[0]] [0,[1]] [0,[1,2]] [1,[0,2]] [2,[0,1]] [0,[1]] [1,[0]]');
  expect(new Set(seen.slice(0, 7).map((line) => (line as unknown[])[2])).size).toBe(5);
  expect(seen.every((line) => (line as unknown[])[3] === 0 && (line as unknown[])[4] === null)).toBe(true);
  expect(seen.every((line) => (line as unknown[])[5] === 1)).toBe(true);
});

test('an environment has the groups of the current schedule, and leaves the schedule’s own lists alone', () => {
  const seen: unknown[] = [];
  const groups = { view: [1], servers: [0] };
  inOneWorld([{}, { groups }, { groups: { all: [1, 0] } }, {}], (environment) => {
    if (environment.id === 0) seen.push('groups' in environment && JSON.stringify(environment.groups));
  });
  expect(seen).toEqual([false, '{"view":[1],"servers":[0]}', '{"all":[1,0]}', false]);
  expect(Object.isFrozen(groups.view)).toBe(false);
});

test('a wrong clock shows its offset at each start and runs at its rate, for one schedule only', () => {
  const seen: number[][] = [];
  const faults = (['crash', 'restart'] as const).map((kind) => ({ kind, at: 20, node: 0 }));
  // The schedule ends at 50 ms, so only a fast clock reaches 60.
  inOneWorld([{ ids: [0], clocks: [{ offsetMs: 7_000, rate: 2 }], faults }, { ids: [0] }], ({ now, setTimer }) => {
    const life = [now()];
    seen.push(life);
    for (const milliseconds of [30, 60]) setTimer(milliseconds, () => life.push(now()));
  });
  expect(seen).toEqual([
    [7_000, 7_030],
    [7_000, 7_030, 7_060],
    [0, 30],
  ]);
});

test('no timer fires before its node’s wrong clock has advanced by its delay', () => {
  const lateMs: number[] = [];
  const clocks = [0, 1, 977, 3_599_999].flatMap((offsetMs) => [0.9, 1.037, 1.1].map((rate) => ({ offsetMs, rate })));
  const schedule = { ids: clocks.map((_, id) => id), clocks, endAt: 20_000 };
  inOneWorld([schedule], function wait(environment) {
    const { now, random, setTimer } = environment;
    const set = now();
    const milliseconds = random() < 0.1 ? 1e-13 : random() * 100;
    setTimer(milliseconds, () => {
      lateMs.push(now() - set - milliseconds, now() - (set + milliseconds));
      wait(environment);
    });
  });
  expect(lateMs.length).toBeGreaterThan(5_000);
  expect(lateMs.filter((late) => late < 0 || late > 1e-6)).toEqual([]);
});
