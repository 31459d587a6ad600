/** Decides on which terms someone may start a cohort's exam now: as a learner's sitting, or as a manager's trial. */
import type { Exam } from '#content/course/course.ts';
import { examDeadlineMs } from '#content/course/exam.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { mayPractise, zonedWords } from '#server/cohorts/assignment/lock.ts';
import { ownCoursesOf } from '#server/cohorts/assignment/own-course.ts';
import { ownExamsOf } from '#server/cohorts/assignment/own-exams.ts';
import type { OwnMembership } from '#server/cohorts/cohort/own-memberships.ts';
import { mayManageCohort } from '#server/cohorts/cohort/policy.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface Starting {
  actor: Actor;
  memberships: readonly OwnMembership[];
  /** The id of an open cohort. */
  cohort: string;
  kata: Kata;
  at: Date;
}

export interface Terms {
  kind: 'terms';
  exam: Exam;
  /** The course's. Null if it accepts all. */
  languages: readonly Language[] | null;
  /** Null for a trial. */
  sitting: number | null;
  deadlineMs: number;
  /** The learner's own close. A trial has none, and so infinity. */
  closesMs: number;
}

const noExam = ({ title }: Kata): Refused => refused(`“${title}” isn’t an exam in this cohort. Reload the page.`);

/** An operator who learns in the cohort sits the exam like any other learner. */
export async function readTerms(transaction: Prisma.TransactionClient, starting: Starting): Promise<Terms | Refused> {
  const { actor, memberships, cohort, kata, at } = starting;
  const membership = memberships.find(({ id }) => id === cohort);
  if (membership?.role === 'learner') return sittingTerms(membership, kata, at.getTime());
  if (mayManageCohort(actor, membership?.role ?? null).kind === 'denied') return refused(missing.cohort);

  // They may be a learner elsewhere, and a trial is practice.
  const decision = mayPractise(ownCoursesOf(memberships), kata, at.getTime());
  if (decision.kind === 'denied') return refused(decision.message);
  const { katas, languages } = await readCourse(transaction, cohort);
  const exam = katas.find((set) => set.kata === kata.slug)?.exam;
  if (exam === undefined) return noExam(kata);
  const deadlineMs = at.getTime() + exam.minutes * minuteMs;
  return { kind: 'terms', exam, languages, sitting: null, deadlineMs, closesMs: Infinity };
}

function sittingTerms(membership: OwnMembership, kata: Kata, nowMs: number): Terms | Refused {
  const exam = ownExamsOf(ownCoursesOf([membership]), nowMs).find((one) => one.kata === kata.slug);
  if (exam === undefined) return noExam(kata);
  const { zone, languages } = exam.course;
  switch (exam.state.kind) {
    case 'due':
      return {
        kind: 'terms',
        exam,
        languages,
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
