/**
 * A program that uses something the sandbox lacks may catch the error, and then break rules although its logic is
 * sound. Its verdict must name what is missing. Only a session that has already failed asks, so no program gains or
 * loses a pass here.
 */
import type { CrashSite, Program } from '#contract/judge/judge-session.ts';
import { explained, likeliest, siteOf } from '#contract/judge/missed.ts';
import type { Steps } from '../check/steps.ts';
import { playOnce } from './scenario/playing.ts';
import type { Scheduled } from './scenario/schedules.ts';
import { tallyLog } from './world/log.ts';
import type { Subject } from './world/subject.ts';

/** A clock that is far behind the frozen one, and one that is far ahead and gains over a day at each reading. */
const otherDates = [
  { nowMs: 0, stepMs: 1 },
  { nowMs: 4e12, stepMs: 1e8 },
];

/** Plays a failed schedule again, to see if it used something missing. `rule` is undefined if it crashed. */
export function* missingBehind(
  played: { program: Program; subject: Subject },
  { play, seed }: Scheduled,
  rule?: string,
): Steps<CrashSite | undefined> {
  const { program } = played;
  if (!program.missed) return undefined;
  function* again() {
    const log = tallyLog(played.subject.meter);
    const outcome = yield* playOnce(played, play, seed, log);
    const failure = outcome.kind === 'crashed' ? outcome.crash : outcome.findings.get(rule ?? '');
    return { outcome, told: failure?.message ?? '', events: log.events };
  }

  const { outcome, told, events } = yield* again();
  const missed = program.missed();
  const cause = likeliest(missed, told);
  if (cause)
    return outcome.kind === 'crashed' ? explained({ error: told, line: outcome.crash.line }, missed) : siteOf(cause);

  // The frozen `Date` is to blame only if another time changes the failure.
  const date = missed.find(({ effect }) => effect === 'frozen');
  if (!date) return undefined;
  for (const otherDate of otherDates) {
    program.moveDate?.(otherDate);
    const other = yield* again();
    program.moveDate?.(null);
    if (other.told !== told || other.events !== events) return siteOf(date);
  }
  return undefined;
}
