/** The exam that a kata's page offers to start: a learner's own, or a manager's trial. */
import { findKata } from '#content/catalogue.ts';
import type { Course, Exam } from '#content/course/course.ts';
import type { Language } from '#contract/language/languages.ts';
import { examLanguages } from '#domain/attempt/exam-languages.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import { earnsByStages } from '#server/cohorts/assignment/exam-stake.ts';
import type { DateAt } from '#server/cohorts/assignment/next-date.ts';
import { dateIn, ownCoursesOf } from '#server/cohorts/assignment/own-course.ts';
import { examsOfFamily, ownExamsOf } from '#server/cohorts/assignment/own-exams.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { mayManageCohort } from '#server/cohorts/cohort/policy.ts';
import { database } from '#server/database.ts';
import { isOffered } from '#server/people/account/offered-languages.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isUuid } from '#server/uuid.ts';

export interface ExamOffer extends Exam {
  kind: 'exam' | 'resit' | 'trial';
  cohort: { id: string; name: string };
  kata: string;
  points: number;
  byStages: boolean;
  /** Those that earn the points, and that the site offers. */
  languages: readonly Language[];
  extraMinutes: number;
  /** With the extra time. A trial has no window. */
  closes: DateAt | null;
  /** When the server read it, in ms since 1970. */
  readMs: number;
}

/**
 * The learner's exams that close this kata until they are sat. The one that closes first comes first. Costs no query on
 * a page that has read their memberships.
 */
export async function listOffers(learner: Actor, kata: string): Promise<ExamOffer[]> {
  const courses = ownCoursesOf(await listOwnMemberships(learner.id));
  const readMs = now().getTime();
  return examsOfFamily(ownExamsOf(courses, readMs), kata).flatMap((exam): ExamOffer[] => {
    const { course, state, extraMinutes } = exam;
    if (state.kind !== 'due') return [];
    const kind = state.number > 1 ? 'resit' : 'exam';
    const cohort = { id: course.enrolment.cohortId, name: course.cohort };
    const closes = dateIn(course, exam.closesMs);
    return [{ ...termsIn(course, exam.kata, learner)!, kind, cohort, extraMinutes, closes, readMs }];
  });
}

/** Null unless the actor manages this open cohort without learning in it, and it sets the kata as an exam. */
export async function selectOptionalTrial(actor: Actor, cohortId: unknown, kata: string): Promise<ExamOffer | null> {
  if (typeof cohortId !== 'string' || !isUuid(cohortId)) return null;
  const role = (await listOwnMemberships(actor.id)).find(({ id }) => id === cohortId.toLowerCase())?.role ?? null;
  if (role === 'learner' || mayManageCohort(actor, role).kind === 'denied') return null;
  const cohort = await database().cohort.findFirst({
    where: { id: cohortId, archivedAt: null },
    select: { id: true, name: true },
  });
  if (cohort === null) return null;
  const terms = termsIn(await readCourse(database(), cohort.id), kata, actor);
  return terms && { ...terms, kind: 'trial', cohort, extraMinutes: 0, closes: null, readMs: now().getTime() };
}

/** The exam that one of the actor's trials tried. Null if they can no longer try it. */
export async function selectOptionalTried(actor: Actor, attempt: string): Promise<ExamOffer | null> {
  const row = await database().attempt.findFirst({ where: { id: attempt, accountId: actor.id, sitting: null } });
  return row && selectOptionalTrial(actor, row.examCohortId, row.kata);
}

function termsIn(course: Course, kata: string, actor: Actor) {
  const set = course.katas.find((one) => one.kata === kata);
  if (!set?.exam) return null;
  const languages = examLanguages(findKata(kata)!, course.languages).filter((one) => isOffered(actor, one));
  return { ...set.exam, kata, points: set.points, byStages: earnsByStages(set), languages };
}
