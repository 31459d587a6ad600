/** Whether today's verdict should replace a stored one. Pure. */
import { earnedStages } from '#content/course/shares.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import type { StageResult, Verdict } from '#contract/verdict/verdict.ts';

/** All that a regrade compares. */
export interface Result {
  kind: Verdict['kind'];
  part?: string | null | undefined;
  stages?: readonly StageResult[] | null | undefined;
}

/** `settled`: a failure replaces an internal error. `stages`: it replaces a failure that has or earns fewer stages. */
export type Gain = 'pass' | 'settled' | 'stages';

/** Null if the stored verdict stays. It always does if today's could earn fewer points. */
export function regradeGain({ kata, mode }: { kata: string; mode: Mode }, stored: Result, today: Result): Gain | null {
  if (stored.kind === 'passed' || today.kind === 'internal-error') return null;
  const sharesIn = (result: Result): number => (result.part ? 0 : earnedStages(kata, stagesOf(result)));
  if (today.kind === 'passed') return today.part && sharesIn(stored) > 0 ? null : 'pass';
  if (stored.kind === 'internal-error') return 'settled';
  if (today.part) return null;
  // Practice also has steps, which rest on the stages that hold. Today's verdict may hold fewer, although it earns more.
  const heldIn = (result: Result): number => sharesIn({ ...result, stages: stagesOf(result).map(strictly) });
  const rises = (mode === 'practice' ? [sharesIn, heldIn] : [sharesIn]).map((count) => count(today) - count(stored));
  if (rises.some((rise) => rise < 0)) return null;
  const lacksOne = stagesOf(today).some(({ id }) => !stagesOf(stored).some((stage) => stage.id === id));
  return lacksOne || rises.some((rise) => rise > 0) ? 'stages' : null;
}

const strictly = (stage: StageResult): StageResult => ({ ...stage, earns: undefined });

export function countGains(verdicts: readonly { gain: Gain }[]): Record<Gain, number> {
  const counts = { pass: 0, settled: 0, stages: 0 };
  for (const { gain } of verdicts) counts[gain] += 1;
  return counts;
}
