/** The clock rules alone, for an attempt from memory. Hidden from learners. */
import { defineSuite } from '../../../../../grader/kit/suite.ts';
import { forgetExecution } from '../execution.ts';
import { oneModule } from '../one-module.ts';
import { processRules, processStage } from '../process-stage.ts';
import { visibleProcess } from '../visible-process.ts';

const stage = { ...processStage, scenarios: [...processStage.scenarios, oneModule] };

export default defineSuite({
  exports: { Process: 'class' },
  reset: forgetExecution,
  stages: [stage],
  scenarios: stage.scenarios,
  invariants: processRules,
  visible: (subject, seed, started) => (started(processStage.id) ? visibleProcess(subject, seed) : null),
});
