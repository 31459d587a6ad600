/** When a course opens a text's key to its learners, and what seeing the key costs them. Pure. */
import { isPersonalIncident } from '../katas/outage-postmortem/own-incident.ts';
import type { WritingItem } from '../standing/work.ts';
import type { Assignment, Course } from './course.ts';
import { isExempt, type Enrolment } from './enrolment.ts';
import { closesKey, earnsPoints } from './incident-choice.ts';
import { windowOf } from './window.ts';

/** Texts with the same subject have the same key. */
export type KeySubject = Pick<WritingItem, 'kind' | 'kata' | 'incident'>;

/** The homework whose kata asks for this analysis or argument. */
const homeworkOn = (course: Course, { kind, kata, incident }: KeySubject): Assignment[] =>
  incident !== null && !earnsPoints(course, incident)
    ? []
    : course.assignments.filter((one) => one.kata === kata && !one.supervised && one.definition.prose === kind);

/** The homework whose points depend on such a text. Without a clock, only partial credit asks for the argument. */
export const homeworkRewarding = (course: Course, subject: KeySubject): Assignment[] =>
  homeworkOn(course, subject).filter((one) => subject.kind === 'analysis' || one.timed || one.markedText);

/**
 * Whether seeing the key costs later texts their points. Without marks, an argument only goes with a pass, which a
 * repeater must still be able to earn.
 */
const forfeitsIn = ({ beforeReleases, markedText }: Assignment, kind: KeySubject['kind']): boolean =>
  !beforeReleases && (kind === 'analysis' || markedText !== undefined);

/** Whether a version earns nothing in an assignment, because its writer had seen the key. Earlier versions still count. */
export const isForfeit = ({ kind, afterKey }: WritingItem, assignment: Assignment): boolean =>
  afterKey === true && forfeitsIn(assignment, kind);

/** What seeing the key has cost a text. */
export interface Forfeit {
  /** The first version that earns nothing: this one, or only its revision. */
  of: 'this' | 'next';
  cohorts: { id: string; name: string }[];
}

export interface KeyTerms {
  /** The key stays closed until all of these have closed for the whole class. */
  closing: Assignment[];
  /** Whether it also needs an accepted text, which is the only condition without a close. */
  untilAccepted: boolean;
  /** Whether seeing it makes later texts earn nothing in some homework. */
  forfeits: boolean;
}

/** An outage of the learner's own choice has only the general rubric, which gives nothing away. */
export function keyTerms(course: Course, subject: KeySubject): KeyTerms {
  const { kata, incident } = subject;
  const guardsKey = ({ beforeReleases }: Assignment): boolean => !beforeReleases && !isPersonalIncident(incident);
  const homework = homeworkOn(course, subject);
  const closing = homework.filter((one) => guardsKey(one) && one.closesMs !== null);
  const closesSuffice = closing.length > 0 && closing.length === homework.length;
  return {
    closing,
    untilAccepted: !closesSuffice && (incident === null || closesKey(course, kata, incident)),
    forfeits: homework.some((one) => guardsKey(one) && forfeitsIn(one, subject.kind)),
  };
}

/** A learner can pass a key on, so a classmate's extension keeps it closed for everybody. */
export function lastCloseMs(closing: readonly Assignment[], learners: readonly Enrolment[]): number {
  const closes = closing.flatMap((assignment) => [
    assignment.closesMs,
    ...learners.filter((one) => !isExempt(assignment.id, one)).map((one) => windowOf(assignment, one).closesMs),
  ]);
  return closes.reduce<number>((last, closesMs) => Math.max(last, closesMs ?? 0), 0);
}
