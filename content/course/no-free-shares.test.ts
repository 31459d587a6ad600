// @slow
/** Programs that only pretend to work earn no partial credit. The content contract covers the starters. */
import { expect, test } from 'vitest';
import { byDepth } from '#contract/testing/depth.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { readKataTexts } from '../kata-files/read-kata.ts';
import { earnedStages } from './shares.ts';

type Pretence = [kata: string, does: string, inStarter: string | RegExp, instead: string];

const elections = ['election-on-etcd', ...byDepth([], ['election-on-zookeeper'])];
const payments = ['payments-on-redis', ...byDepth([], ['payments-on-dynamodb', 'idempotent-payments'])];

test.each<Pretence>([
  ['logical-clocks', 'has empty functions', /throw new Error.*/g, ''],
  ['raft-election', 'always leads', 'start() {', "$& this.state = 'Leader';"],
  ['raft-election', 'throws if it has a disk', 'start() {', '$& if (this.environment.disk.load()) throw 1;'],
  ...elections.map((kata): Pretence => [
    kata,
    'always leads',
    'start() {',
    '$& return (this.env ?? this.environment).lead(1);',
  ]),
  ...payments.map((kata): Pretence => [
    kata,
    'never charges',
    /refusal\(503.*/,
    "{ status: 201, body: { id: 'ch_1' } };",
  ]),
])('in %s, a program that %s earns no share', { timeout: 120_000 }, async (kata, _, inStarter, instead) => {
  const starter = (await readKataTexts(kata)).starters.javascript!;
  const source = starter.replace(inStarter, instead);
  expect(source).not.toBe(starter);
  const stages = stagesOf(await judge.grade({ kata, language: 'javascript', source, seed: 1 }));
  expect(stages[0]?.outcome).toBe('broken');
  expect(earnedStages(kata, stages)).toBe(0);
});
