/** Lamport and vector clocks: what a submission goes through, and the rules it must keep. Hidden from learners. */
import { defineSuite } from '../../../../grader/kit/suite.ts';
import * as answer from './answer-invariants.ts';
import { forgetExecution } from './execution.ts';
import { concurrentPairsStage, simulateStage, verifyStage } from './function-stages.ts';
import * as runs from './many-runs-invariants.ts';
import { processRules, processStage } from './process-stage.ts';
import * as simulate from './simulate-invariants.ts';
import { visible } from './visible.ts';

const stages = [processStage, simulateStage, concurrentPairsStage, verifyStage];

export default defineSuite({
  exports: { Process: 'class', simulate: 'function', concurrentPairs: 'function', verify: 'function' },

  instead: { chance: 'the random() that simulate() is given' },

  reset: forgetExecution,

  stages,
  scenarios: stages.flatMap(({ scenarios }) => scenarios),

  invariants: [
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

  visible,
});
