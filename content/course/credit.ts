/** What a learner has earned in a course, and whether they were late. Pure. */
import { findKata } from '../catalogue.ts';
import type { WorkItem } from '../standing/work.ts';
import { hasPoints, inCourse, type Course } from './course.ts';
import { sentenceOf, workOf, type Submitted } from './submitted.ts';

export interface Credit {
  kata: string;
  /** The kata's requirement, or one pass of a variant. */
  work: Submitted;
  /** Null if the kata asks for none. */
  sentence: Submitted | null;
  /** When all of the work had been submitted, in ms since 1970. Null until all of it is accepted. */
  metMs: number | null;
  /** All of the kata's points, or none. */
  points: number;
}

/** One credit per set kata. `all` must be as a cohort counts them (standing/cohort-count.ts). */
export function creditsOf(all: readonly WorkItem[], course: Course): Credit[] {
  const counted = inCourse(all, course);
  return course.katas.map(({ kata, points }) => {
    const { requirement, explanation } = findKata(kata)!;
    const work = workOf(counted, kata, requirement?.demand ?? 'pass');
    const sentence = explanation ? sentenceOf(counted, kata) : null;
    const lastMs = Math.max(...partsOf({ work, sentence }).map((part) => (part.kind === 'met' ? part.atMs : Infinity)));
    const met = lastMs < Infinity;
    return { kata, work, sentence, metMs: met ? lastMs : null, points: met ? points : 0 };
  });
}

export const totalOf = (katas: readonly { points: number }[]): number =>
  katas.reduce((sum, { points }) => sum + points, 0);

export const partsOf = ({ work, sentence }: Pick<Credit, 'work' | 'sentence'>): Submitted[] =>
  sentence === null ? [work] : [work, sentence];

/** The parts that a due date covers. Learners hear of no date for the sentence until their course has points. */
export const duePartsOf = (credit: Credit, course: Course): Submitted[] =>
  hasPoints(course) ? partsOf(credit) : [credit.work];

/** `overdue`: some work is still missing. `late`: all of it was submitted, but some after the due date. */
export type Lateness = 'not-late' | 'overdue' | 'late' | 'excused';

export interface Due {
  /** ms since 1970. Null if the kata has no due date. */
  dueMs: number | null;
  excused: boolean;
}

/** A due date names a minute, and work submitted during that minute is in time: 23:59 means "before midnight". */
const dueMinuteMs = 60_000;

export function latenessOf(parts: readonly Submitted[], { dueMs, excused }: Due, nowMs: number): Lateness {
  const lastMs = Math.max(...parts.map((part) => (part.kind === 'open' ? nowMs : part.atMs)));
  if (dueMs === null || lastMs < dueMs + dueMinuteMs) return 'not-late';
  if (excused) return 'excused';
  return parts.some(({ kind }) => kind === 'open') ? 'overdue' : 'late';
}
