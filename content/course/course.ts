/** What a cohort's instructors have set. It decides points and lateness, but never a learner's standing. Pure. */
import type { Mode } from '#contract/attempt/attempt.ts';
import { languages, type Language } from '#contract/language/languages.ts';
import { catalogue } from '../catalogue.ts';
import type { WorkItem } from '../standing/work.ts';
import { earnsPoints } from './incident-choice.ts';

/** An exam's rules. Its room code is no part of a course, so that no learner's page can carry it. */
export interface Exam {
  minutes: number;
  mode: Exclude<Mode, 'practice'>;
  /** Never from memory. */
  hints: boolean;
}

export interface SetKata {
  kata: string;
  /** Wall-clock times in the cohort's zone, such as `2027-02-12T23:59`. */
  opens: string | null;
  due: string | null;
  /** Whether learners must wait for `opens` before they start an attempt. */
  locked: boolean;
  points: number;
  /** Whether stages earn a share of the points (shares.ts). */
  partial: boolean;
  /** Set if only an exam earns the points. `opens` and `due` are then its usual window (exam.ts). */
  exam?: Exam;
}

export interface Course {
  /** In catalogue order. */
  katas: readonly SetKata[];
  /** The languages that earn points. Null for all. */
  languages: readonly Language[] | null;
  /** Slugs of the incidents that earn points. Null for all but personal ones. */
  incidents: readonly string[] | null;
  /** Set if an outage of a learner's own choice earns points. */
  personalIncidents?: true;
  /**
   * For a cohort that an earlier version stored with dates and without points. Its learners heard of no date for their
   * sentences, and a date did not make a variant a requirement.
   */
  datesOnly: boolean;
}

/** A cohort's columns and `Assignment` rows. An empty list restricts nothing. */
export interface StoredCourse {
  languages: readonly string[];
  incidents: readonly string[];
  personalIncidents?: boolean;
  datesOnly: boolean;
  assignments: readonly StoredAssignment[];
}

interface StoredAssignment extends Omit<SetKata, 'exam'> {
  isSet: boolean;
  examMinutes?: number | null;
  examFromMemory?: boolean;
  examHints?: boolean;
}

/** A kata's terms until an instructor changes them. */
export const usualTerms = { opens: null, due: null, locked: false, points: 1, partial: false } as const satisfies Omit<
  SetKata,
  'kata'
>;

/** A kata without a row is set if the completion standard requires it, so a new cohort's course is the standard. */
export function courseOf(stored: StoredCourse): Course {
  const katas = catalogue.flatMap(({ slug: kata, required }): SetKata[] => {
    const row = stored.assignments.find((one) => one.kata === kata) ?? { ...usualTerms, kata, isSet: required };
    const { opens, due, locked, points, partial } = row;
    const exam = examIn(row);
    return row.isSet ? [{ kata, opens, due, locked, points, partial, ...(exam && { exam }) }] : [];
  });
  return {
    katas,
    languages: stored.languages.length > 0 ? languages.filter((one) => stored.languages.includes(one)) : null,
    incidents: stored.incidents.length > 0 ? stored.incidents : null,
    ...(stored.personalIncidents && { personalIncidents: true }),
    datesOnly: stored.datesOnly,
  };
}

function examIn({ examMinutes: minutes, examFromMemory, examHints = false }: StoredAssignment): Exam | null {
  if (!minutes) return null;
  return examFromMemory ? { minutes, mode: 'from-memory', hints: false } : { minutes, mode: 'timed', hints: examHints };
}

/** Drops code in other languages and analyses of other incidents. */
export const inCourse = (work: readonly WorkItem[], course: Course): WorkItem[] =>
  work.filter((item) =>
    item.kind === 'submission'
      ? (course.languages?.includes(item.language) ?? true)
      : item.incident === null || earnsPoints(course, item.incident),
  );
