/** What a learner's courses mean for starting one kata. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import { now } from '#domain/clock.ts';
import { lockedUntil } from '#domain/work/access/kata-locks.ts';
import { examsOver, nextTurn, ownExams, type DateAt, type Turn } from '#domain/work/access/own-courses.ts';
import { asOffered } from '#server/people/account/offered-languages.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listOwnCourses } from '../cohort/own-memberships.ts';
import { bestLanguages, languageWarnings } from './earning-languages.ts';

/** The date on which a kata's lock ends. */
export type Lock = DateAt & Turn;

export interface StartConditions {
  /** Null unless the kata is locked. */
  lock: Lock | null;
  /** When an exam next closes the kata. */
  turn: Turn | null;
  /** The kata's languages that the site offers. */
  offered: readonly Language[];
  /** Those to offer first. */
  best: readonly Language[];
  /** For each language that earns no points. */
  warnings: Partial<Record<Language, string>>;
}

/** Costs no query on a page that has read the learner's memberships. */
export async function selectStartConditions(learner: Actor, whole: Kata): Promise<StartConditions> {
  const kata = asOffered(learner, whole);
  const courses = await listOwnCourses(learner.id);
  const nowMs = now().getTime();
  const until = lockedUntil(courses, kata.slug, nowMs);
  return {
    lock: until && { ...until, readMs: nowMs },
    turn: nextTurn(examsOver(ownExams(courses, nowMs), kata.slug), nowMs),
    offered: kata.languages,
    best: bestLanguages(courses, kata),
    warnings: languageWarnings(courses, kata),
  };
}
