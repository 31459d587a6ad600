/** Who may start an attempt and work in it. A sitting belongs to one session, and an exam that is due closes katas. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { mayPractise } from '#domain/work/access/kata-locks.ts';
import { listMemberships, ownCourses } from '#domain/work/access/own-courses.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { asViewer } from '#server/readers.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { closedByExam, examIsElsewhere } from '#server/requests/session/caller.ts';

/** Denies a kata that is closed, and a written kata from memory. */
export function mayStart(kata: Kata, mode: Mode): Decision {
  if (mode === 'from-memory' && kata.languages.length === 0)
    return denied(`“${kata.title}” is a written kata, so you can’t do it from memory.`);
  return mayUseKata(kata);
}

/** `accepted` are an exam's languages. */
export function mayUseLanguage(accepted: readonly Language[], language: Language): Decision {
  if (accepted.includes(language)) return allowed;
  return denied(`This exam doesn’t accept ${languageTraits[language].name}. Choose another language.`);
}

/** Hints are available in every mode except from memory. */
export function mayOpenHint(mode: Mode): Decision {
  return mode === 'from-memory' ? denied('Hints aren’t available in a from-memory attempt.') : allowed;
}

/** `instructs`: the actor instructs the learner in an open cohort. */
export function mayGrant(
  actor: Actor,
  attempt: { accountId: string },
  { instructs }: { instructs: boolean },
): Decision {
  if (actor.operator) return allowed;
  return instructs && actor.id !== attempt.accountId
    ? allowed
    : denied('Only an instructor in this learner’s cohort can grant extra time.');
}

/**
 * Null if the actor's session may write to this attempt of theirs. The gate is not enough: it opens when the sitting
 * ends, and an admission may have come since. So read the attempt under its lock.
 */
export function seatRefusal({ seat, sessionId }: Actor, attempt: Attempt): Refused | null {
  if (seat && seat.attempt !== attempt.id) return closedByExam;
  if (attempt.sitting === null || attempt.sessionId === sessionId) return null;
  return attempt.endedAt === null ? examIsElsewhere : refused('Your exam has ended in another browser.');
}

/** Null unless an exam that is due at `at` closes the attempt's kata. */
export async function dueRefusal(
  reading: Prisma.TransactionClient,
  attempt: Pick<Attempt, 'accountId' | 'kata'>,
  at: Date,
): Promise<Refused | null> {
  const courses = ownCourses(await listMemberships(asViewer({ id: attempt.accountId }, reading)));
  const decision = mayPractise(courses, attempt.kata, at.getTime());
  return decision.kind === 'denied' ? refused(decision.message) : null;
}

/** Both of the above. An exam that is due never stops a sitting that is running. */
export async function examRefusal(
  reading: Prisma.TransactionClient,
  actor: Actor,
  attempt: Attempt,
  at: Date,
): Promise<Refused | null> {
  const isRunning = attempt.sitting !== null && attempt.endedAt === null;
  return seatRefusal(actor, attempt) ?? (isRunning ? null : dueRefusal(reading, attempt, at));
}
