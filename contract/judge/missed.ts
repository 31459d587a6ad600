/** Words a failure that followed the use of something that the sandbox lacks. Both Run and the judge ask. */
import type { CrashSite, Missed } from './judge-session.ts';

/** Whether a failure's own sentence shows that the error escaped. It may leave out the class or cut the advice. */
export const quotes = (told: string, { error }: Missed): boolean =>
  told.includes(error.replace(/^\w+: /, '').slice(0, 60));

/** The use that most likely caused a failure. Reading `undefined` or the frozen `Date` is often harmless. */
export const likeliest = (missed: readonly Missed[], told: string): Missed | undefined =>
  missed.find((use) => quotes(told, use)) ??
  missed.find(({ effect }) => effect === 'unreadable') ??
  missed.find(({ effect }) => effect === 'threw');

/** Whether the text has the engine's words for a use of `undefined`. */
export const tellsOfUndefined = (told: string): boolean =>
  /(?:of|is) undefined|is not a (?:function|constructor)/.test(told);

export const siteOf = ({ error, line, column }: CrashSite): CrashSite => ({ error, line, column });

/** The judge cannot tell a sound fallback from a catch-all that skips the work. */
export const caught = (cause: Missed): CrashSite => ({
  ...siteOf(cause),
  error: `${cause.error}\nYour code caught this error and failed later, perhaps for another reason. Remove this use to find out.`,
});

/** Keeps the crash's own error, which may have a cause of its own. */
export const followedBy = (cause: CrashSite, crash: CrashSite): CrashSite => ({
  ...siteOf(cause),
  error: `${cause.error}\nYour code failed with: ${crash.error}`,
});

/** Puts the missing facility first. */
export function explained(crash: CrashSite, missed: readonly Missed[]): CrashSite {
  const cause = likeliest(missed, crash.error);
  if (cause && quotes(crash.error, cause)) return { ...siteOf(cause), error: crash.error };
  if (cause) return followedBy(cause.effect === 'threw' ? caught(cause) : cause, crash);

  const reads = tellsOfUndefined(crash.error) ? missed.filter(({ effect }) => effect === 'undefined') : [];
  const onLine = reads.find(({ line }) => line === crash.line);
  if (onLine) return followedBy(onLine, crash);
  // A read on another line may be a feature test, so the crash keeps its own line.
  const last = reads.at(-1);
  return last ? { ...siteOf(crash), error: `${crash.error}\nThis may be related: ${last.error}` } : siteOf(crash);
}
