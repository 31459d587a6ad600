/** The stages after `Process`: one for each exported function. */
import type { Scenario } from '../../../../grader/kit/scenario.ts';
import type { Stage } from '../../../../grader/kit/stages.ts';
import { concurrency, verification } from './asked-traces.ts';
import type { GivenLine } from './given-trace.ts';
import { longRuns, manyRuns, shortRuns } from './many-runs.ts';
import { sequence } from './sequences.ts';
import { drawsFrom, loadFunction } from './simulated.ts';
import { simulatedRuns } from './simulated-runs.ts';
import { isUnwritten } from './unwritten.ts';

/** `argument` builds the smallest input that reaches the placeholder in the starter's loop. */
function stageOf(id: string, name: string, scenarios: readonly Scenario[], argument: () => object) {
  return {
    id,
    title: `\`${name}\``,
    scenarios,
    started(subject) {
      const guest = loadFunction(subject, name) as (argument: object) => unknown;
      const handed = subject.handOver(argument());
      return !isUnwritten(subject, name, guest, () => guest(handed));
    },
  } satisfies Stage;
}

const oneTick = () => ({ processes: 1, ticks: 1, random: drawsFrom(sequence('seeded', 1)).random });
const twoEvents = (): GivenLine[] => [
  { process: 0, kind: 'local', lamport: 1, vector: [1] },
  { process: 0, kind: 'local', lamport: 2, vector: [2] },
];

export const simulateStage = stageOf('simulate', 'simulate', [simulatedRuns, manyRuns, shortRuns, longRuns], oneTick);
export const concurrentPairsStage = stageOf('concurrent-pairs', 'concurrentPairs', [concurrency], twoEvents);
export const verifyStage = stageOf('verify', 'verify', [verification], twoEvents);
