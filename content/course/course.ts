/** What a cohort's instructors have set. It decides points and lateness, but never a learner's standing. Pure. */
import type { Mode } from '#contract/attempt/attempt.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { Language } from '#contract/language/languages.ts';
import { catalogue, findKata } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { ownKata, type OwnKataRow } from '../kata-definition/own-kata.ts';
import { byDate } from './date-order.ts';
import {
  earlierRules,
  isBeforeMarks,
  isBeforeReleases,
  storedTerms,
  withImplied,
  type EarlierCohort,
  type EarlierRules,
  type StoredAssignment,
} from './stored-assignment.ts';
import type { DateName, Terms } from './terms.ts';

/** In ms since 1970. Each is null if it is not set. */
export interface Dates {
  opensMs: number | null;
  dueMs: number | null;
  closesMs: number | null;
}

/** Its room code is no part of a course, so that no learner's page can carry it. */
export interface Assignment extends Omit<Terms, 'roomCode'>, Dates {
  /** Within its cohort. It contains the kata's slug, so a learner must not see an unnamed exam's. */
  id: string;
  kata: string;
  /** The kata's. It is as secret as the id. */
  definition: Kata;
  earlier: EarlierRules | null;
  /** The kind of text whose marks earn points, if any. An exam's points need no text. */
  markedText?: Kata['prose'];
  /** As `isBeforeReleases`. */
  beforeReleases: boolean;
  /** In an exam: the own katas that the course asks anywhere, for its sittings on another kata. They are as secret as the id. */
  ownKatas?: readonly Kata[] | undefined;
}

export interface Course {
  /**
   * The katas' first assignments in catalogue order and then those of its own, then their second ones, and so on. Grades
   * and released exports have this order, but a page sorts by date-order.ts.
   */
  assignments: readonly Assignment[];
  /** The IANA name of the zone that its dates are in. */
  zone: string;
  /** Slugs of the incidents that earn points. Null for all but personal ones. */
  incidents: readonly string[] | null;
  /** Whether an outage of a learner's own choice earns points. */
  personalIncidents: boolean;
}

/** A cohort's columns and `Assignment` rows. An empty list restricts nothing. */
export interface StoredCourse extends EarlierCohort {
  incidents: readonly string[];
  personalIncidents?: boolean;
  assignments: readonly StoredAssignment[];
  /** At least those that its assignments, windows and sittings name, in the order of their names. */
  ownKatas?: readonly OwnKataRow[] | null;
}

export type WallDates = Pick<Terms, DateName>;

/** A cohort's rows in a course's order, with the removed ones. */
export function rowsOf({ assignments, ownKatas }: Pick<StoredCourse, 'assignments' | 'ownKatas'>): StoredAssignment[] {
  const rows = withImplied(assignments);
  const own = ownKatas?.map(({ slug }) => slug) ?? new Set(assignments.map(({ kata }) => kata).filter(isOwnKata));
  return [...catalogue.map(({ slug }) => slug), ...own]
    .flatMap((slug) => rows.filter(({ kata }) => kata === slug))
    .toSorted((one, other) => one.number - other.number);
}

/** A kata's place in the catalogue. Own katas follow ours, and so does a secret one, which is null. */
export const kataRank = (kata: string | null): number =>
  kata === null || isOwnKata(kata) ? catalogue.length : catalogue.findIndex(({ slug }) => slug === kata);

/**
 * Settles ties in a list that learners see. In a course's own order, homework that stands late would show that a secret
 * exam is its kata's first assignment.
 */
export const byKata = (one: Assignment, other: Assignment): number =>
  kataRank(one.kata) - kataRank(other.kata) || one.definition.title.localeCompare(other.definition.title, 'en');

/** The kata of one of `rowsOf`. */
export const definitionOf = ({ kata }: StoredAssignment, { ownKatas }: Pick<StoredCourse, 'ownKatas'>): Kata =>
  findKata(kata) ?? ownKata(ownKatas!.find(({ slug }) => slug === kata)!);

/** `datesOf` turns wall-clock times in `zone` into instants. */
export function courseOf(stored: StoredCourse, zone: string, datesOf: (walls: WallDates) => Dates): Course {
  const ownKatas = stored.ownKatas?.map(ownKata);
  const assignments = rowsOf(stored)
    .filter(({ isSet }) => isSet)
    .map((row): Assignment => {
      const { roomCode: _, ...terms } = storedTerms(row, stored);
      const definition = definitionOf(row, stored);
      return {
        id: row.id,
        kata: row.kata,
        definition,
        ...terms,
        ...datesOf(terms),
        earlier: earlierRules(row, stored),
        markedText: terms.partial && !terms.supervised && !isBeforeMarks(row) ? definition.prose : undefined,
        beforeReleases: isBeforeReleases(row),
        ownKatas: terms.supervised ? ownKatas : undefined,
      };
    });
  return {
    assignments,
    zone,
    incidents: stored.incidents.length > 0 ? stored.incidents : null,
    personalIncidents: stored.personalIncidents ?? false,
  };
}

export const findAssignment = ({ assignments }: Pick<Course, 'assignments'>, id: string): Assignment | undefined =>
  assignments.find((one) => one.id === id);

/** The course's other exams on a kata, by date, which asking or releasing it in this one could give away. */
export const otherExamsOn = ({ assignments }: Course, { id }: Assignment, kata: string): Assignment[] =>
  assignments.filter((one) => one.supervised && one.kata === kata && one.id !== id).toSorted(byDate);

/** A kata's first assignment has the columns, addresses and API fields that were released for the kata. */
export const isFirstOfKata = ({ id, kata }: Pick<Assignment, 'id' | 'kata'>): boolean => id === kata;

export const takesLanguage = ({ languages }: Pick<Terms, 'languages'>, language: Language): boolean =>
  languages.length === 0 || languages.includes(language);

/** Whether it is homework that counts any pass in its window. */
export const isUntimed = ({ timed, supervised }: Pick<Terms, 'timed' | 'supervised'>): boolean => !timed && !supervised;

export const examModeOf = ({ examFromMemory }: Pick<Terms, 'examFromMemory'>): Exclude<Mode, 'practice'> =>
  examFromMemory ? 'from-memory' : 'timed';
