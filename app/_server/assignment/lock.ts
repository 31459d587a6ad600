/** Whether a learner's cohorts let them start an attempt at a kata. An attempt that is open never asks. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { wallWords } from '#contract/text/wall-time.ts';
import { wallAt } from '#domain/cohort/moment-of.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { earliest, hasOpened, type DateAt } from './next-date.ts';
import type { OwnCourse } from './own-course.ts';

/** When the lock ends, which is when the first of the cohorts opens the kata. Null if it is not locked. */
export function lockedUntil(courses: readonly OwnCourse[], kata: string, nowMs: number): DateAt | null {
  const all = courses.flatMap(({ terms }) => terms.get(kata) ?? []);
  if (!all.some(({ locked }) => locked) || hasOpened(all, nowMs)) return null;
  return earliest(all.map(({ opens }) => opens));
}

/** The server does not know the learner's time zone, so a refusal names the cohort's. */
export function mayOpenAttempt(courses: readonly OwnCourse[], { slug, title }: Kata, nowMs: number): Decision {
  const until = lockedUntil(courses, slug, nowMs);
  if (until === null) return allowed;
  const when = `${wallWords(until.wall, wallAt(nowMs, until.zone))} ${placeOf(until.zone)}`;
  return denied(`Your cohort has locked “${title}” until ${when}.`);
}
