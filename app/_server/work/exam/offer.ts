/** The exams that the start page offers: a learner's own, or a manager's trial. */
import { examModeOf, takesLanguage, type Assignment } from '#content/course/course.ts';
import { earnsByStages } from '#content/course/exam.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { languages, type Language } from '#contract/language/languages.ts';
import { examLanguages } from '#domain/attempt/exam-languages.ts';
import { now } from '#domain/clock.ts';
import { dateIn, isKnown, isStartable, ownExams, type DateAt } from '#domain/work/access/own-courses.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { selectOptionalExam } from '#server/cohorts/assignment/select-course.ts';
import { listOwnCourses, listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { isOffered } from '#server/people/account/offered-languages.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { asksForRoomCode } from './room-code.ts';
import { selectWhyWaiting } from './why-waiting.ts';

export interface ExamOffer {
  kind: 'exam' | 'resit' | 'trial';
  cohort: { id: string; name: string };
  title: string;
  /** Null while the exam keeps its kata secret. No other field then depends on the kata. */
  kata: Kata | null;
  points: number;
  /** False while the kata is secret. */
  byStages: boolean;
  /** Those that earn the points, and that the site offers. */
  languages: readonly Language[];
  minutes: number;
  mode: Exclude<Mode, 'practice'>;
  hintsOff: boolean;
  asksForCode: boolean;
  extraMinutes: number;
  /** Set if staff must admit the learner first. */
  whyWaiting?: string | null;
  /** With the extra time. A trial has no window. */
  closes: DateAt | null;
  /** When the server read it, in ms since 1970. */
  readMs: number;
}

/** The exams that the learner may start now. The one that closes first comes first. */
export async function listOffers(learner: Actor): Promise<ExamOffer[]> {
  const memberships = await listOwnMemberships(learner.id);
  const courses = await listOwnCourses(learner.id);
  const due = ownExams(courses, now().getTime()).filter(isStartable);
  return Promise.all(
    due.map(async ({ course, assignment, state, extraMinutes, closesMs }) => {
      const cohort = { id: course.enrolment.cohortId, name: course.cohort };
      const basics = await offerBasics(learner, cohort, assignment, isKnown({ course, assignment }));
      const kind = 'number' in state && state.number > 1 ? 'resit' : 'exam';
      const membership = memberships.find(({ id }) => id === cohort.id)!;
      const whyWaiting = await selectWhyWaiting(database(), learner.id, membership, assignment.id);
      return { ...basics, kind, extraMinutes, whyWaiting, closes: dateIn(course, closesMs) };
    }),
  );
}

/** Null unless the actor manages this open cohort without learning in it, and the assignment is one of its exams. */
export async function selectOptionalTrial(
  actor: Actor,
  cohortId: unknown,
  assignment: unknown,
  hasBegun = false,
): Promise<ExamOffer | null> {
  if (typeof cohortId !== 'string' || typeof assignment !== 'string') return null;
  const id = cohortId.toLowerCase();
  if ((await listOwnMemberships(actor.id)).some((one) => one.id === id && one.role === 'learner')) return null;
  const found = await selectOptionalExam(actor, id, assignment);
  if (found === null) return null;
  const { cohort, exam } = found;
  const basics = await offerBasics(actor, { id, name: cohort.name }, exam, hasBegun || exam.examNamed);
  return { ...basics, kind: 'trial', extraMinutes: 0, closes: null };
}

/** The exam that one of the actor's trials tried, with its kata. Null if they can no longer try it. */
export async function selectOptionalTried(actor: Actor, attempt: string): Promise<ExamOffer | null> {
  const row = await selectOwnAttempt(asViewer(actor), attempt);
  return row?.sitting === null ? selectOptionalTrial(actor, row.examCohortId, row.assignment, true) : null;
}

/** The languages in which an exam may be started. Those of one of our katas would give it away while it is secret. */
export const startLanguages = (assignment: Assignment, isNamed: boolean): readonly Language[] =>
  isNamed || assignment.definition.own
    ? examLanguages(assignment.definition, assignment)
    : languages.filter((one) => takesLanguage(assignment, one));

const offerBasics = async (actor: Actor, cohort: ExamOffer['cohort'], assignment: Assignment, isNamed: boolean) => ({
  cohort,
  title: assignment.title,
  kata: isNamed ? assignment.definition : null,
  points: assignment.points,
  byStages: isNamed && earnsByStages(assignment),
  languages: startLanguages(assignment, isNamed).filter((one) => isOffered(actor, one)),
  minutes: assignment.examMinutes!,
  mode: examModeOf(assignment),
  hintsOff: !assignment.examHints,
  asksForCode: await asksForRoomCode(cohort.id, assignment.id),
  readMs: now().getTime(),
});
