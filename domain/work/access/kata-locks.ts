/** Whether a learner's cohorts let them start an attempt at a kata, or work on in an open one. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { wallWords } from '#contract/text/wall-time.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { mayBeginKata } from '#domain/kata/policy.ts';
import { assignmentsOn, dateIn, earliest, examClosing, ownExams, type DateAt, type OwnCourse } from './own-courses.ts';

/** When the lock ends, which is when the first of the cohorts opens the kata. Null if it is not locked. */
export function lockedUntil(courses: readonly OwnCourse[], kata: string, nowMs: number): DateAt | null {
  const known = assignmentsOn(courses, kata);
  const locks = known.filter(({ assignment }) => assignment.earlier?.locked);
  if (locks.length === 0) return null;
  // A cohort's exam does not open the kata for its own locked homework.
  const all = known.filter(
    (one) => !one.assignment.supervised || locks.includes(one) || !locks.some(({ course }) => course === one.course),
  );
  if (all.some(({ assignment }) => (assignment.opensMs ?? 0) <= nowMs)) return null;
  return earliest(all.map(({ course, assignment }) => dateIn(course, assignment.opensMs!)));
}

/** The server does not know the learner's time zone, so a refusal names the cohort's. */
export const zonedWords = (atMs: number, zone: string, nowMs: number): string =>
  `${wallWords(wallAt(atMs, zone), wallAt(nowMs, zone))} ${placeOf(zone)}`;

/** Unlike a lock, an exam that is due also stops the work in an open attempt. */
export function mayPractise(courses: readonly OwnCourse[], slug: string, nowMs: number): Decision {
  const exam = examClosing(ownExams(courses, nowMs), slug);
  if (exam === null) return allowed;
  return denied(
    `This kata is closed until you’ve sat your exam “${visibleText(exam.assignment.title)}”. Start the exam from the home page.`,
  );
}

/** Covers every attempt but an exam's. */
export function mayOpenAttempt(courses: readonly OwnCourse[], kata: Kata, nowMs: number): Decision {
  const begins = mayBeginKata(kata);
  if (begins.kind === 'denied') return begins;
  const decision = mayPractise(courses, kata.slug, nowMs);
  const until = lockedUntil(courses, kata.slug, nowMs);
  if (decision.kind === 'denied' || until === null) return decision;
  return denied(`Your cohort has locked “${kata.title}” until ${zonedWords(until.atMs, until.zone, nowMs)}.`);
}
