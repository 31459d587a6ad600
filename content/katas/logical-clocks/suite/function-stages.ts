/** The stages after `Process`: one for each exported function. */
import type { Scenario } from '../../../../grader/kit/scenario.ts';
import type { Stage } from '../../../../grader/kit/stages.ts';
import type { Started } from '../../../../grader/kit/started.ts';
import type { Subject } from '../../../../grader/kit/subject.ts';
import { concurrency, verification } from './asked-traces.ts';
import type { GivenLine } from './given-trace.ts';
import { longRuns, manyRuns, shortRuns } from './many-runs.ts';
import { processStage } from './process-stage.ts';
import { sequence } from './sequences.ts';
import { drawsFrom, loadFunction } from './simulated.ts';
import { simulatedRuns } from './simulated-runs.ts';
import { isUnwritten } from './unwritten.ts';

function meetsPlaceholder(subject: Subject, name: string, argument: object): boolean {
  const guest = loadFunction(subject, name) as (argument: object) => unknown;
  const handed = subject.handOver(argument);
  return isUnwritten(subject, name, guest, () => guest(handed));
}

const options = (processes: number, ticks: number) => ({
  processes,
  ticks,
  random: drawsFrom(sequence('seeded', 1)).random,
});

export const simulateStage = {
  id: 'simulate',
  title: '`simulate`',
  scenarios: [simulatedRuns, manyRuns, shortRuns, longRuns],
  needs: [processStage.id],
  started(subject): Started {
    if (meetsPlaceholder(subject, 'simulate', options(1, 1))) return false;
    // A learner may write one kind of event at a time. This run has all three.
    return !meetsPlaceholder(subject, 'simulate', options(2, 30)) || { missing: 'the rest of `simulate`' };
  },
} satisfies Stage;

/** The smallest trace that reaches the placeholder in the starter's loop. */
const twoEvents = (): GivenLine[] => [
  { process: 0, kind: 'local', lamport: 1, vector: [1] },
  { process: 0, kind: 'local', lamport: 2, vector: [2] },
];

const pairsStage = (id: string, name: string, scenario: Scenario) =>
  ({
    id,
    title: `\`${name}\``,
    scenarios: [scenario],
    started: (subject) => !meetsPlaceholder(subject, name, twoEvents()),
  }) satisfies Stage;

export const concurrentPairsStage = pairsStage('concurrent-pairs', 'concurrentPairs', concurrency);
export const verifyStage = pairsStage('verify', 'verify', verification);
