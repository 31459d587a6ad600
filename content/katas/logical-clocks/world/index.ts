/** Lamport and vector clocks: what Run needs. It computes no clock and compares no events, since that is the task. */
import { defineWorld } from '#grader/kit/world/world.ts';
import { concurrentPairsStage, processStage, simulateStage, verifyStage } from './stages.ts';
import { visible } from './visible.ts';

export default defineWorld({
  exports: { Process: 'class', simulate: 'function', concurrentPairs: 'function', verify: 'function' },
  instead: { chance: 'the random() that simulate() is given' },
  stages: [processStage, simulateStage, concurrentPairsStage, verifyStage],
  visible,
});
