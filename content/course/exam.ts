/** Where one learner stands with a supervised assignment. Pure. */
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import { findKata } from '../catalogue.ts';
import type { Assignment, Course } from './course.ts';
import { isExempt, type Enrolment, type OtherWindow, type Sitting } from './enrolment.ts';
import { windowOf } from './window.ts';

export type ExamState =
  /** `number` is that of the sitting to come. While it is `due`, the learner may start it. */
  | { kind: 'upcoming' | 'due'; number: number }
  /** The latest sitting. It runs until its row says otherwise, so minutes can be granted at the last moment. */
  | { kind: 'running' | 'sat'; sitting: Sitting }
  /** They never sat it, and the window has closed or they are exempt. */
  | { kind: 'missed' };

export interface OwnExam {
  assignment: Assignment;
  minutes: number;
  /** What this cohort's extra time adds, both to the duration and to the close. */
  extraMinutes: number;
  opensMs: number;
  /** With the extra time. Unlike homework, an exam closes as this minute begins. */
  closesMs: number;
  state: ExamState;
}

/** The learner's own window or their section's, if they have one. One from its days as homework may lack a date. */
export const otherExamWindow = ({ id }: Assignment, learner: Enrolment): OtherWindow | undefined =>
  learner.windows.find((one) => one.assignment === id && one.opensMs !== null && one.closesMs !== null);

/** The assignment must be supervised. */
export function examOf(assignment: Assignment, learner: Enrolment, nowMs: number): OwnExam {
  const minutes = assignment.examMinutes!;
  const other = otherExamWindow(assignment, learner);
  const extraMinutes = extraMinutesOf(learner.extra, minutes);
  const opensMs = (other ?? assignment).opensMs!;
  const closesMs = (other ?? assignment).closesMs! + extraMinutes * minuteMs;
  const sitting = learner.sittings.findLast((one) => one.assignment === assignment.id);
  const number = (sitting?.number ?? 0) + 1;

  const stateNow = (): ExamState => {
    if (sitting?.endedMs === null) return { kind: 'running', sitting };
    if (number <= (other?.sitting ?? 1) && nowMs < closesMs && !isExempt(assignment.id, learner))
      return { kind: nowMs < opensMs ? 'upcoming' : 'due', number };
    return sitting ? { kind: 'sat', sitting } : { kind: 'missed' };
  };
  return { assignment, minutes, extraMinutes, opensMs, closesMs, state: stateNow() };
}

/** The exam with another kata in place of its own. It never names that kata beforehand, nor closes only its variants. */
export function onKata(exam: Assignment, slug: string | null | undefined): Assignment {
  if (!slug || slug === exam.kata) return exam;
  const definition = findKata(slug) ?? exam.ownKatas?.find((one) => one.slug === slug);
  return definition ? { ...exam, kata: slug, definition, examNamed: false, earlier: null } : exam;
}

/** The exam on the kata of the learner's sitting to come, or else of their latest. Pass it the course's own assignment. */
export function askedExam(exam: Assignment, learner: Enrolment, nowMs: number): Assignment {
  const { state } = examOf(exam, learner, nowMs);
  return onKata(exam, 'sitting' in state ? state.sitting.kata : otherExamWindow(exam, learner)?.otherKata);
}

type Assigned = Pick<Course, 'assignments'>;

/**
 * Whether the learner may know an assignment's kata, and so its id. An exam keeps both until they start it, and homework
 * on a cohort's own kata until it opens for them. Homework that follows an exam on it also waits for a later sitter.
 */
export function knowsKata(assignment: Assignment, course: Assigned, learner: Enrolment, nowMs: number): boolean {
  const { id, kata, definition, supervised, examNamed } = assignment;
  if (supervised) return examNamed || learner.sittings.some((one) => one.assignment === id && one.kata === kata);
  if (!definition.own) return true;
  const opensMs = windowOf(assignment, learner).opensMs ?? 0;
  const isAwaited = (exam: Assignment): boolean =>
    exam.opensMs! <= opensMs &&
    !knowsKata(exam, course, learner, nowMs) &&
    ['upcoming', 'due'].includes(examOf(exam, learner, nowMs).state.kind);
  return opensMs <= nowMs && !course.assignments.some((one) => one.supervised && one.kata === kata && isAwaited(one));
}

/** The title that the learner gets. Unlike an exam's, a homework's is usually its kata's, so it is as secret. */
export function shownTitle(assignment: Assignment, course: Assigned, learner: Enrolment, nowMs: number): string {
  const isMasked = (one: Assignment): boolean => !one.supervised && !knowsKata(one, course, learner, nowMs);
  if (!isMasked(assignment)) return assignment.title;
  const opensMs = (one: Assignment): number => windowOf(one, learner).opensMs ?? 0;
  const masked = course.assignments.filter(isMasked).toSorted((one, other) => opensMs(one) - opensMs(other));
  return `Upcoming homework ${masked.findIndex(({ id }) => id === assignment.id) + 1}`;
}

/** From memory, a kata may ask for only one stage. */
export const earnsByStages = ({ definition, partial, examFromMemory }: Assignment): boolean =>
  partial && !(examFromMemory && definition.fromMemory);
