/** What the start page offers first. Pure. */
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import type { AttemptRow } from '#server/history/attempts.ts';

/** Practice until a first pass, then timed, unless the address asks for a mode. */
export const firstMode = (asked: Mode | null, attempts: readonly Pick<AttemptRow, 'passed'>[]): Mode =>
  asked ?? (attempts.some(({ passed }) => passed !== null) ? 'timed' : 'practice');

/** The language last used, unless it is not among the `best` for the learner's points. */
export const usualLanguage = (last: Language | null, best: readonly Language[]): Language =>
  best.find((one) => one === last) ?? best[0]!;

const freshMs = 10 * 60_000;

/** A learner whose attempt has only just ended wants its verdict. One who comes back later wants the prompt. */
export function hasFreshVerdict(last: Pick<AttemptRow, 'state' | 'submissions'> | undefined, at: Date): boolean {
  if (last === undefined) return false;
  if (last.state.kind !== 'ended') return true;
  return last.submissions > 0 && at.getTime() - last.state.endedAt.getTime() < freshMs;
}
