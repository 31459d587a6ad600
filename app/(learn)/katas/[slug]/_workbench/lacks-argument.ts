import { checkArgument } from '#content/prose/argument.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { argumentOf } from './editor/use-solution.ts';

/** Whether the kata requires an argument that isn't ready. Ending the attempt then would waste a pass. */
export const lacksArgument = (kata: Kata, prose: Prose | null): boolean =>
  kata.prose === 'argument' && checkArgument({ argument: argumentOf(prose) }).kind !== 'ready';
