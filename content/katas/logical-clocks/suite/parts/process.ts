/** The clock rules alone, for an attempt from memory. Hidden from learners. */
import { defineSuite } from '#grader/kit/suite.ts';
import { forgetExecution } from '../../world/execution.ts';
import world from '../../world/parts/process.ts';
import { processStage } from '../../world/stages.ts';
import { drivenProcesses } from '../play/driven-processes.ts';
import { oneModule } from '../play/one-module.ts';
import { processRules } from '../rules/process.ts';

const stage = { ...processStage, scenarios: [drivenProcesses, oneModule] };

export default defineSuite({
  ...world,
  reset: forgetExecution,
  stages: [stage],
  scenarios: stage.scenarios,
  rules: processRules,
});
