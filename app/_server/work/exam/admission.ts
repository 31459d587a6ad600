/** Decides whether someone may start a cohort's exam now: as a learner's sitting, or as a manager's trial. */
import type { Assignment } from '#content/course/course.ts';
import { examDeadlineMs } from '#content/course/exam.ts';
import { minuteMs } from '#contract/time-units.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { mayPractise, zonedWords } from '#domain/work/access/kata-locks.ts';
import { ownCourses, ownExams, type OwnMembership } from '#domain/work/access/own-courses.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { mayManageCohort } from '#server/cohorts/cohort/policy.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface Starting {
  actor: Actor;
  memberships: readonly OwnMembership[];
  /** The id of an open cohort. */
  cohort: string;
  /** The exam's. Its id would tell a learner the kata. */
  title: string;
  at: Date;
}

export interface Admission {
  kind: 'admitted';
  assignment: Assignment;
  /** Null for a trial. */
  sitting: number | null;
  deadlineMs: number;
  /** The learner's own close. A trial has none, and so infinity. */
  closesMs: number;
}

const noExam = refused('This cohort has no such exam. Reload the page.');

/** An operator who learns in the cohort sits the exam like any other learner. */
export async function readAdmission(
  transaction: Prisma.TransactionClient,
  { actor, memberships, cohort, title, at }: Starting,
): Promise<Admission | Refused> {
  const membership = memberships.find(({ id }) => id === cohort);
  if (membership?.role === 'learner') return admitLearner(membership, title, at.getTime());
  if (mayManageCohort(actor, membership?.role ?? null).kind === 'denied') return refused(missing.cohort);

  const { assignments } = await readCourse(transaction, cohort);
  const assignment = assignments.find((one) => one.supervised && one.title === title);
  if (assignment === undefined) return noExam;
  // They may be a learner elsewhere, and a trial is practice.
  const decision = mayPractise(ownCourses(memberships), assignment.kata, at.getTime());
  if (decision.kind === 'denied') return refused(decision.message);
  const deadlineMs = at.getTime() + assignment.examMinutes! * minuteMs;
  return { kind: 'admitted', assignment, sitting: null, deadlineMs, closesMs: Infinity };
}

function admitLearner(membership: OwnMembership, title: string, nowMs: number): Admission | Refused {
  const exam = ownExams(ownCourses([membership]), nowMs).find(({ assignment }) => assignment.title === title);
  if (exam === undefined) return noExam;
  const { zone } = exam.course;
  switch (exam.state.kind) {
    case 'due':
      return {
        kind: 'admitted',
        assignment: exam.assignment,
        sitting: exam.state.number,
        deadlineMs: examDeadlineMs(exam, nowMs),
        closesMs: exam.closesMs,
      };
    case 'upcoming':
      return refused(`This exam doesn’t open until ${zonedWords(exam.opensMs, zone, nowMs)}.`);
    case 'missed':
      return refused('This exam has closed. If you missed it, ask your instructor for another window.');
    case 'running':
    case 'sat':
      return refused('You’ve already sat this exam. Only your instructor can allow a resit.');
  }
}
