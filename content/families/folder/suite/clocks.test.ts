/** Wrong clocks stay within the contract's bounds, and expose the programs that trust them. */
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { History } from '../kit.d.ts';
import { described, explored, historiesIn, toy } from './testing/toy.ts';

const description = described({
  operations: {},
  faults: ['loss', 'clocks'],
  nodes: { min: 2, max: 5 },
  settleMs: 2_000,
});

/** Tells the time at its start, and a second later. */
const telling = `export class Node {
  constructor(env) { env.tell(env.now()); env.setTimer(1_000, () => env.tell(env.now())); }
  receive() {}
}`;

test('a clock is up to an hour ahead and 10 % off, and its timers follow it', () => {
  const clocks = historiesIn(description, telling, {}, (kata) => range(200).map(kata.played)).flatMap(
    ({ nodes, outputs, faults }) =>
      nodes.map((id) => {
        const [first, second] = outputs.filter(({ node }) => node === id);
        expect(second!['value'] - first!['value']).toBeCloseTo(1_000);
        const rate = +(1_000 / (second!.at - first!.at)).toFixed(2);
        return { isWrong: faults.includes('clocks'), offsetMs: first!['value'] as number, rate };
      }),
  );
  expect(clocks.filter(({ isWrong, offsetMs, rate }) => !isWrong && (offsetMs !== 0 || rate !== 1))).toEqual([]);
  expect(new Set(clocks.map(({ rate }) => rate))).toEqual(new Set([0.9, 0.95, 1, 1.05, 1.1]));
  expect(Math.max(...clocks.map(({ offsetMs }) => offsetMs))).toSatisfy((ms: number) => ms > 3e6 && ms <= 3.6e6);
});

test('comparing two nodes’ timestamps fails only with wrong clocks, and the trace shows them', () => {
  const fine = ({ outputs }: History) =>
    outputs.some(({ value }, nth) => nth > 0 && value < outputs[nth - 1]!['value'] - 2_000) && 'Time ran backwards.';
  const kata = toy(description, telling, { always: { fine } });
  const { stages, violations } = explored(kata, 100);
  expect(stages!.map(({ outcome }) => outcome)).toEqual(['held', 'held', 'broken']);
  const { trace, schedule } = violations[0]!.counterexample;
  expect(trace.clocks!.filter(({ offsetMs, rate }) => offsetMs !== 0 || rate !== 1)).toHaveLength(1);
  expect(kata.play(kata.fromData(JSON.parse(JSON.stringify(schedule))))).toMatchObject({
    findings: new Map([['fine', { message: 'Time ran backwards.' }]]),
  });
});
