/** What a cohort's instructors have set. It decides points and lateness, but never a learner's standing. Pure. */
import { languages, type Language } from '#contract/language/languages.ts';
import { catalogue } from '../catalogue.ts';
import type { WorkItem } from '../standing/work.ts';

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
}

export interface Course {
  /** Katas and variants, in catalogue order. */
  katas: readonly SetKata[];
  /** The languages that earn points. Null for all. */
  languages: readonly Language[] | null;
  /** Slugs of the incidents that earn points. Null for all. */
  incidents: readonly string[] | null;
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
  datesOnly: boolean;
  assignments: readonly (SetKata & { isSet: boolean })[];
}

/** A kata's terms until an instructor changes them. */
export const usualTerms = { opens: null, due: null, locked: false, points: 1, partial: false } as const satisfies Omit<
  SetKata,
  'kata'
>;

/** A kata without a row is set if the completion standard requires it, so a new cohort's course is the standard. */
export function courseOf(stored: StoredCourse): Course {
  const katas = catalogue.flatMap(({ slug: kata, required }): SetKata[] => {
    const row = stored.assignments.find((one) => one.kata === kata) ?? { ...usualTerms, isSet: required };
    const { opens, due, locked, points, partial } = row;
    return row.isSet ? [{ kata, opens, due, locked, points, partial }] : [];
  });
  return {
    katas,
    languages: stored.languages.length > 0 ? languages.filter((one) => stored.languages.includes(one)) : null,
    incidents: stored.incidents.length > 0 ? stored.incidents : null,
    datesOnly: stored.datesOnly,
  };
}

/** Drops code in other languages and analyses of other incidents. */
export const inCourse = (work: readonly WorkItem[], course: Course): WorkItem[] =>
  work.filter((item) =>
    item.kind === 'submission'
      ? (course.languages?.includes(item.language) ?? true)
      : item.incident === null || (course.incidents?.includes(item.incident) ?? true),
  );
