import { expect, test } from 'vitest';
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import type { Interpreter } from './interpreter.ts';
import { recordedBytesMax, Replays } from './replays.ts';

/** An execution, in which each life has an event in turn. */
interface Plan {
  nodes: number;
  /** With those that restarts begin. Default: one per node. */
  lives?: number;
  turns?: number;
  /** The text that an event brings, and the text that the life then sends. */
  hears?: (nth: number, turn: number) => string;
  sends?: string;
  /** Whether the execution's nth life then reports a counter that all lives share. */
  shares?: (nth: number, turn: number) => boolean;
}

/** Plays the executions on a stand-in for the interpreter, and then replays them. */
function replay(plans: readonly Plan[], seed = 1, count = 20) {
  const replays = new Replays(count);
  let shared = 0;
  const sent: Value[] = [];
  const replayed: { life: number; event: Frame }[] = [];
  const enter: Interpreter['enter'] = (life, [, , shares], listener) => {
    listener(['send', sent[life]!]);
    listener(['done', shares ? shared : 0]);
  };
  for (const [execution, { nodes, lives = nodes, turns = 2, hears, sends = '', shares }] of plans.entries()) {
    replays.begin(1_000 * seed + 7 * execution);
    const opened = Array.from({ length: lives }, () => {
      const life = sent.push(sends) - 1;
      return { life, record: replays.open(life, nodes) };
    });
    shared += 1;
    for (let turn = 0; turn < turns; turn++)
      for (const [nth, { life, record }] of opened.entries()) {
        const event = ['hear', hears?.(nth, turn) ?? '', shares?.(nth, turn) ?? false];
        enter(
          life,
          event,
          record(event, () => undefined),
        );
      }
  }
  const enterAlone: Interpreter['enter'] = (life, event, listener) => {
    replayed.push({ life, event });
    enter(life, event, listener);
  };
  const differs = replays.differ({ enter: enterAlone } as Interpreter, () => (shared = 0));
  const units = replayed.reduce((total, { event }) => total + (event[1] as string).length, 0);
  return { differs, lives: new Set(replayed.map(({ life }) => life)).size, turns: replayed.length, units };
}

const times = (count: number, plan: Plan): Plan[] => Array.from({ length: count }, () => plan);
const seeds = [1, 2, 3, 4, 5];
const longest = 'x'.repeat(262_144);

test('replays tell lives that share a counter from lives that do not', () => {
  expect(replay([{ nodes: 2, shares: () => true }]).differs).toBe(true);
  expect(replay([{ nodes: 2 }])).toMatchObject({ differs: false, lives: 2, turns: 4 });
});

test('a kata with one size of cluster has as many executions replayed as the limit says', () => {
  expect(replay(times(500, { nodes: 3 })).lives).toBe(20 * 3);
  expect(replay(times(500, { nodes: 3 }), 1, 0).lives).toBe(0);
});

test.each([0, 31, 69])('life %i of the only large cluster is found out, even in its 1,000th event', (sharing) => {
  const large: Plan = { nodes: 32, lives: 70, turns: 1_000, shares: (nth, turn) => nth === sharing && turn === 999 };
  expect(replay(times(500, { nodes: 3 }).with(100 + sharing, large)).differs).toBe(true);
});

test('a size of cluster that chance has missed gets three executions', () => {
  const plans = [...times(20_000, { nodes: 1 }), ...times(10, { nodes: 25 })];
  expect(replay(plans).lives).toBe(20 + 3 * 25);
});

test('long calls take no room', () => {
  expect(replay(times(2, { nodes: 3, turns: 20, sends: longest }))).toMatchObject({ lives: 6, turns: 120 });
});

test('long events stay within the budget, and the lives that remain are replayed in full', () => {
  const { differs, lives, turns, units } = replay(times(50, { nodes: 5, turns: 10, hears: () => longest }));
  expect(2 * units).toBeLessThan(recordedBytesMax);
  expect(lives).toBeGreaterThan(1);
  expect({ differs, turns }).toEqual({ differs: false, turns: 10 * lives });
});

test('a saved state that a life loads again and again takes its room once', () => {
  const replays = new Replays(20);
  replays.begin(1);
  const hear = replays.open(0, 1)(['start'], () => longest);
  for (let left = 100; left > 0; left--) hear(['ask', 'disk', 'load']);
  expect(replays.bytes).toBeGreaterThan(2 * longest.length);
  expect(replays.bytes).toBeLessThan(3 * longest.length);
});

test('a life that would take all the room is replayed in part', () => {
  const { differs, turns, units } = replay([{ nodes: 1, turns: 200, hears: () => longest }]);
  expect({ differs, turns }).toEqual({ differs: false, turns: 24 });
  expect(2 * units).toBeLessThan(recordedBytesMax);
});

test.each<[string, Plan['hears']]>([
  ['before they share', () => longest],
  ['to another life', (nth) => (nth === 0 ? longest : '')],
])('lives do not escape by sending 20 of the longest messages %s', (_, hears) => {
  const plans = times(100, { nodes: 3, turns: 20, hears, shares: (nth, turn) => nth > 0 && turn === 19 });
  for (const seed of seeds) expect(replay(plans, seed).differs).toBe(true);
});

test('long messages in the small clusters do not push the large one out', () => {
  const plans = times(100, { nodes: 3, turns: 20, hears: () => longest }).with(30, {
    nodes: 32,
    shares: (nth) => nth === 31,
  });
  for (const seed of seeds) expect(replay(plans, seed).differs).toBe(true);
});
