/** Words a failure that followed the use of something that the sandbox lacks. Both Run and the judge ask. */
import type { CrashSite, Missed } from './judge-session.ts';

/**
 * The use that most likely caused a failure. `told` is the failure's own sentence, which quotes an error that escaped.
 * It is never the frozen `Date`, which many programs read only for their logs.
 */
export const likeliest = (missed: readonly Missed[], told: string): Missed | undefined =>
  missed.find(({ error }) => told.includes(error)) ??
  missed.find(({ effect }) => effect === 'threw') ??
  missed.find(({ effect }) => effect === 'undefined');

export const siteOf = ({ error, line, column }: CrashSite): CrashSite => ({ error, line, column });

/** Puts the missing facility first. It keeps an error from another line, which may have a cause of its own. */
export function explained(crash: CrashSite, missed: readonly Missed[]): CrashSite {
  const cause = likeliest(missed, crash.error);
  if (!cause) return siteOf(crash);
  if (crash.error.includes(cause.error)) return { ...siteOf(cause), error: crash.error };
  if (cause.line === crash.line) return siteOf(cause);
  return { ...siteOf(cause), error: `${cause.error}\nAfter that, your code failed with: ${crash.error}` };
}
