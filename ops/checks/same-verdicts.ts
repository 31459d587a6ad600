/**
 * Checks that a change to the judge changed no verdict: another commit's judge and today's get every solution and
 * mutant.
 */
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Judge } from '#grader/judge.ts';
import { grade } from '../benchmarks/judge/grade.ts';
import type { Program, SolvedKata } from '../benchmarks/judge/katas.ts';

export type Comparison = 'same' | 'reworded' | 'different';

/** `suite` and `elapsedMs` may always differ. `cited` holds positions in a message, so it changes with the wording. */
export function compareVerdicts(before: Verdict, now: Verdict): Comparison {
  if (before.kind === 'internal-error' || now.kind === 'internal-error') return 'different';
  if (textOf(before, false) === textOf(now, false)) return 'same';
  return textOf(before, true) === textOf(now, true) ? 'reworded' : 'different';
}

/** A trace's `message` is an object, and always counts. */
const isWording = (key: string, value: unknown): boolean =>
  key === 'cited' || (key === 'message' && typeof value === 'string');

/** A lesson's steps and a program's own variables decide nothing, and earlier judges have neither. */
const isAside = (holder: object, key: string): boolean =>
  (key === 'steps' && 'traceHash' in holder) ||
  (key === 'values' && 'events' in holder) ||
  ((key === 'variables' || key === 'lines') && 'at' in holder);

const textOf = (verdict: Verdict, withoutWording: boolean): string =>
  JSON.stringify({ ...verdict, suite: '', elapsedMs: 0 }, function (this: object, key, value: unknown) {
    return isAside(this, key) || (withoutWording && isWording(key, value)) ? undefined : value;
  });

/** Counts the comparisons of one kata's programs, and logs each that is not `same`. */
export async function compareKata(
  judges: { before: Judge; now: Judge },
  kata: SolvedKata,
  programs: readonly Program[],
  seed: number,
  log: (line: string) => void,
): Promise<Record<Comparison, number>> {
  const counts = { same: 0, reworded: 0, different: 0 };
  for (const program of programs) {
    const [before, now] = await Promise.all([
      grade(judges.before, kata, program, { seed }),
      grade(judges.now, kata, program, { seed }),
    ]);
    const comparison = compareVerdicts(before, now);
    counts[comparison] += 1;
    if (comparison !== 'same') log(`${kata.slug}: ${program.file}: ${comparison} (${before.kind}, now ${now.kind})`);
  }
  return counts;
}
