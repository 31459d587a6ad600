/** Reads a course as its managers edit it: with the removed assignments and the room codes. */
import { definitionOf, findAssignment, rowsOf, type Assignment, type Course } from '#content/course/course.ts';
import { earlierRules, storedTerms, type EarlierRules } from '#content/course/stored-assignment.ts';
import { applying, type Terms } from '#content/course/terms.ts';
import type { OwnKataRow } from '#content/kata-definition/own-kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { languages, type Language } from '#contract/language/languages.ts';
import { now } from '#domain/clock.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { ownKataColumns } from '#domain/kata/own-rows.ts';
import { readUses, type Use } from '#domain/work/exam/sittings.ts';
import { countUnstaged } from '#domain/work/standing/verdicts.ts';
import { listPassedLanguages } from '#domain/work/summary/board.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { isOffered } from '#server/people/account/offered-languages.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectManagedCohort, type ManagedCohort } from '../cohort/managed.ts';

/** An assignment on the course's page. */
export interface Entry {
  id: string;
  kata: string;
  number: number;
  isSet: boolean;
  terms: Terms;
  earlier: EarlierRules | null;
  beforeMarks?: boolean | undefined;
}

export interface EditableCourse {
  entries: readonly Entry[];
  zone: string;
  closedUntilPass: boolean;
  /** How many incidents are set. Null if every incident earns points. */
  incidents: number | null;
}

/** Checks no policy, and throws if the cohort does not exist. */
export async function readEditable(reading: Prisma.TransactionClient, id: string): Promise<EditableCourse> {
  const cohort = await reading.cohort.findUniqueOrThrow({ where: { id }, include: { assignments: true } });
  const own = cohort.assignments.map(({ kata }) => kata).filter(isOwnKata);
  const ownKatas =
    own.length === 0
      ? []
      : await reading.$queryRaw<OwnKataRow[]>`
          select ${ownKataColumns()} from "OwnKata" k where slug = any(${own}::text[]) order by name`;
  const stored = { ...cohort, ownKatas };
  const entries = rowsOf(stored).map((row) => ({
    id: row.id,
    kata: row.kata,
    number: row.number,
    isSet: row.isSet,
    terms: applying(storedTerms(row, stored), definitionOf(row, stored)),
    earlier: earlierRules(row, stored),
    beforeMarks: row.beforeMarks,
  }));
  const { timeZone, closedUntilPass, incidents } = stored;
  return { entries, zone: storedZone(timeZone), closedUntilPass, incidents: incidents.length || null };
}

/** The titles that are in use, apart from that of the assignment `id`. */
export const titlesBeside = (entries: readonly Entry[], id?: string): string[] =>
  entries.filter((one) => one.isSet && one.id !== id).map(({ terms }) => terms.title);

export interface ManagedCourse extends EditableCourse {
  cohort: ManagedCohort;
  /** Those that its form lists. */
  languages: readonly { language: Language; offered: boolean }[];
  /** By kata: how many learners have verdicts that lack today's stages. Empty if the actor cannot edit the course. */
  unstaged: ReadonlyMap<string, number>;
  /** By assignment. */
  uses: ReadonlyMap<string, Use>;
  nowMs: number;
}

/** Null unless the actor manages the cohort. */
export async function selectOptionalCourse(actor: Actor, id: string): Promise<ManagedCourse | null> {
  const cohort = await selectManagedCohort(actor, id);
  if (cohort === null) return null;
  const absent = languages.filter((one) => !isOffered(actor, one));
  const [course, passedIn, unstaged, uses] = await Promise.all([
    readEditable(database(), id),
    listPassedLanguages(asCohort(id), absent),
    cohort.leads && !cohort.archived ? countUnstaged(asCohort(id)) : new Map<string, number>(),
    readUses(asCohort(id)),
  ]);
  // A language that is no longer offered stays listed while it earns points, so that no save drops it unseen.
  const earning = course.entries.flatMap(({ terms }) => (terms.languages.length > 0 ? terms.languages : passedIn));
  const listed = languages
    .map((language) => ({ language, offered: !absent.includes(language) }))
    .filter(({ language, offered }) => offered || earning.includes(language));
  return { ...course, cohort, languages: listed, unstaged, uses, nowMs: now().getTime() };
}

/** The exam that a room or a marking page is about. */
export interface ManagedExam {
  cohort: ManagedCohort;
  course: Course;
  exam: Assignment;
}

/** Null unless the actor manages the cohort, it is open, and the assignment is one of its exams. */
export async function selectOptionalExam(actor: Actor, cohortId: string, id: string): Promise<ManagedExam | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return null;
  const course = await readCourse(database(), cohortId);
  const exam = findAssignment(course, id);
  return exam?.supervised ? { cohort, course, exam } : null;
}
