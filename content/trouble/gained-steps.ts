/** A verdict that gains a step fails at the next one only because that is unwritten, which is no mistake. Pure. */
import { writesAhead } from '#contract/verdict/lesson.ts';
import type { TryInLanguage } from './rule-language.ts';

/**
 * Makes each try that gained a step an unfinished one, which breaks no rule, unless its learner writes ahead. `tries`
 * are one learner's tries of one kata, oldest first.
 */
export function excusingGains<T extends TryInLanguage>(tries: readonly T[]): readonly T[] {
  if (!tries.some(({ steps }) => steps)) return tries;
  const passedIn = new Map<string, { before: number; furthest: number }>();
  return tries.map((one) => {
    const { language, outcome, progress, steps } = one;
    const { before, furthest } = passedIn.get(language) ?? { before: 0, furthest: 0 };
    if (steps) passedIn.set(language, { before: steps.passed, furthest: Math.max(furthest, steps.passed) });
    // A pass or a clock ends a lesson, whereas a syntax error says nothing about it.
    else if (progress || outcome === 'passed') passedIn.delete(language);
    if (!progress || !steps || steps.passed <= before || writesAhead(steps.passed, furthest)) return one;
    return { ...one, rules: [], progress: { ...progress, unfinished: true } };
  });
}
