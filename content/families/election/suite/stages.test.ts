// @slow
import { expect, test } from 'vitest';
import { sample } from '#contract/testing/depth.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { onEtcd, onZooKeeper } from '../testing/from-the-starter.ts';

const steps = [
  ['election-on-etcd', onEtcd],
  ['election-on-zookeeper', onZooKeeper],
] as const;

// The two katas share their stages.
test.each(sample(steps, ['election-on-etcd'], ([kata]) => kata))(
  'each step from the starter of %s holds one more stage, and the last passes',
  { timeout: 300_000 },
  async (kata, programs) => {
    const progress = [];
    for (const source of programs) {
      const verdict = await judge.grade({ kata, language: 'javascript', source, seed: 1 });
      const stages = ('stages' in verdict && verdict.stages) || [];
      progress.push(`${verdict.kind} ${stages.filter(({ outcome }) => outcome === 'held').length}`);
    }
    expect(progress).toEqual(['failed 0', 'failed 1', 'failed 2', 'failed 3', 'failed 4', 'passed 5']);
  },
);
