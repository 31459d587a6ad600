/** What Run needs for the clock rules alone, in an attempt from memory. */
import { defineWorld } from '#grader/kit/world/world.ts';
import { processStage } from '../stages.ts';
import { visibleProcess } from '../visible-process.ts';

export default defineWorld({
  exports: { Process: 'class' },
  stages: [processStage],
  visible: (subject, seed, started) => (started(processStage.id) ? visibleProcess(subject, seed) : null),
});
