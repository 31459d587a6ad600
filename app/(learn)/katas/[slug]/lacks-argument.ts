import { checkArgument } from '../../../../content/prose/argument.ts';
import type { Kata } from '../../../../content/kata.ts';
import type { Prose } from '../../../../contract/draft.ts';
import { argumentOf } from './use-solution.ts';

/** The kata asks for an argument, and it is not ready: ending the attempt now would waste a pass. */
export const lacksArgument = (kata: Kata, prose: Prose | null): boolean =>
  kata.prose === 'argument' && checkArgument({ argument: argumentOf(prose) }).kind !== 'ready';
