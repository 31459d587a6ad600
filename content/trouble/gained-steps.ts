/** A verdict that gains a step fails at the next one only because that is unwritten, which is no mistake. Pure. */
import { writesAhead } from '#contract/verdict/lesson.ts';
import type { TryInLanguage } from './rule-language.ts';

/**
 * Makes each try that gained a step an unfinished one, which breaks no rule, unless its learner writes ahead. `tries`
 * are one learner's tries of one kata, oldest first.
 */
export function excusingGains<T extends TryInLanguage>(tries: readonly T[]): readonly T[] {
  if (!tries.some(({ steps }) => steps)) return tries;
  const passedIn = new Map<string, number>();
  return tries.map((one) => {
    const { language, outcome, progress, steps } = one;
    const before = passedIn.get(language) ?? 0;
    // A pass or a clock ends a lesson, whereas a syntax error says nothing about it.
    if (progress || outcome === 'passed') passedIn.set(language, steps?.passed ?? 0);
    if (!progress || !steps || steps.passed <= before || writesAhead({ before, passed: steps.passed })) return one;
    return { ...one, rules: [], progress: { ...progress, unfinished: true } };
  });
}
