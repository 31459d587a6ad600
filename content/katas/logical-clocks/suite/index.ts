/** Lamport and vector clocks: what a submission goes through, and the rules it must keep. Hidden from learners. */
import { defineSuite } from '#grader/kit/suite.ts';
import { forgetExecution } from '../world/execution.ts';
import world from '../world/index.ts';
import { concurrentPairsStage, processStage, simulateStage, verifyStage } from '../world/stages.ts';
import { concurrency, verification } from './play/asked-traces.ts';
import { drivenProcesses } from './play/driven-processes.ts';
import { lopsidedRuns } from './play/lopsided-runs.ts';
import { longRuns, manyRuns, shortRuns } from './play/many-runs.ts';
import { oneModule } from './play/one-module.ts';
import { simulatedRuns } from './play/simulated-runs.ts';
import * as answer from './rules/answers.ts';
import { processRules } from './rules/process.ts';
import * as runs from './rules/randomness.ts';
import * as simulate from './rules/simulate.ts';
import { processChecks, simulateChecks, verifyChecks } from './step-checks.ts';
import { concurrencySamples, processSamples, simulateSamples, verifySamples } from './step-samples.ts';

const stages = [
  { ...processStage, scenarios: [drivenProcesses, oneModule], checks: processChecks, samples: processSamples },
  {
    ...simulateStage,
    scenarios: [simulatedRuns, manyRuns, shortRuns, longRuns, lopsidedRuns],
    needs: [processStage.id],
    checks: simulateChecks,
    samples: simulateSamples,
  },
  { ...concurrentPairsStage, scenarios: [concurrency], samples: concurrencySamples },
  { ...verifyStage, scenarios: [verification], checks: verifyChecks, samples: verifySamples },
];

export default defineSuite({
  ...world,
  reset: forgetExecution,

  stages,
  // A stored counterexample tells `concurrency` from `verification` only by its index, so nothing new may precede them.
  scenarios: [...stages.flatMap(({ scenarios }) => scenarios.filter((one) => one !== oneModule)), oneModule],

  rules: [
    ...processRules,

    simulate.traceWellFormed,
    simulate.oneEventPerTick,
    simulate.messageNumbersAreUnique,
    simulate.receiveFollowsSend,
    simulate.deliveredOnce,
    simulate.neverToItsSender,
    simulate.sameSequenceSameTrace,
    runs.randomnessDecides,
    runs.everyKindOccurs,
    runs.everyPairExchangesMessages,
    runs.anyProcessMayComeNext,
    runs.queuedMessagesArrive,
    runs.everyTickIsRandom,

    answer.traceLeftAsGiven,
    answer.answersWellFormed,
    answer.concurrentPairsAreConcurrent,
    answer.concurrentPairsComplete,
    answer.verifyReportsOnlyFaults,
    answer.verifyReportsEveryFault,
    answer.pairsInOrderOnce,
  ],
});
