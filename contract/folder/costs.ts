/** What the nodes cost in a scene. The judge's budgets and a suite's rules read the same log. */
import type { CostName } from '../verdict/budget.ts';
import { costStepMs } from './limits.ts';

/** By node's index, and then by step of `costStepMs`: what it sent in that step, or the most that its disk held. */
export type CostLog = Record<CostName, number[][]>;

/** The index of the step that begins nearest to this time. */
export const stepNear = (ms: number): number => Math.max(0, Math.round(ms / costStepMs));

/** The cost of several steps: what is sent adds up, and what is stored does not. */
export const overSteps = (cost: CostName, steps: readonly number[]): number =>
  steps.reduce((total, step) => (cost === 'bytesStored' ? Math.max(total, step) : total + step), 0);
