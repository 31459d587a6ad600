/** Builds a cohort's dashboard from a fixed number of queries and then pure functions. */
import { cache } from 'react';
import { farBehind } from '#content/course/behind.ts';
import type { Course } from '#content/course/course.ts';
import { measure, type Activity, type Measured } from '#content/course/measure.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { listLearnerFacts } from '#domain/work/standing/activity.ts';
import { selectOptionalCohort, byName, hasGrades, type CohortDetail } from '#server/cohorts/cohort/queries.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { quoted, readRuleTitles, type TitleOfRule } from '#server/work/submission/rule-titles.ts';
import { listAtWork } from './at-work.ts';
import type { Board, BoardRow, BoardTable, BoardWork } from './board.ts';
import { lessonOf } from './broken-rules.ts';
import { katasOf } from './cohort-katas.ts';
import { columnsOf } from './columns.ts';
import { gradesOnlyOf, workOf } from './learner-row.ts';

/**
 * Returns null unless the actor manages the cohort. Also null while it is archived, when nobody sees its learners'
 * work.
 */
export async function selectOptionalBoard(actor: Actor, cohortId: string): Promise<Board | null> {
  const found = await selectOptionalTable(actor, cohortId);
  if (found === null) return null;
  const { table, course, measured, titleOf } = found;
  const nowMs = now().getTime();
  const isSet = ({ kata }: { kata: string }): boolean => course.assignments.some((one) => one.kata === kata);
  const hasSubmissions = measured.some(({ katas, work }) => katas.some(isSet) || work.some(isSet));
  return {
    ...table,
    hasSubmissions,
    begun: hasBegun(course, hasSubmissions, nowMs),
    lesson: lessonOf(course, measured, titleOf, nowMs),
  };
}

interface Table {
  table: BoardTable;
  course: Course;
  /** Only the present members who share their work. */
  measured: readonly Measured[];
  titleOf: TitleOfRule;
}

/** The board's table without the panels beside it. Null in the same cases. */
export async function selectOptionalTable(actor: Actor, cohortId: string): Promise<Table | null> {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return null;
  const course = await readCohortCourse(cohortId);
  const katas = katasOf(course);
  const [{ bare, facts, members }, open, titleOf] = await Promise.all([
    readClass(cohort, course),
    listAtWork(actor, cohortId),
    readRuleTitles(katas),
  ]);
  const columns = columnsOf(cohortId, course);
  const behind = farBehind(members, now().getTime());
  const nameOf = quoted(titleOf);
  const workIn = ({ id }: BoardRow): BoardWork | null => {
    if (members.has(id)) return workOf(members.get(id)!, behind.get(id) ?? null, columns, katas, nameOf);
    return facts.has(id) ? gradesOnlyOf(facts.get(id)!.grades, columns) : null;
  };
  const atWork = new Set(open.map(({ accountId }) => accountId));
  const rows = bare.map((row) => ({ ...row, atWork: atWork.has(row.id), work: workIn(row) }));
  return { table: { columns, rows }, course, measured: [...members.values()], titleOf };
}

/** A date of the course has passed, or a learner has submitted something and the others have no date to wait for. */
function hasBegun({ assignments }: Course, hasSubmissions: boolean, nowMs: number): boolean {
  const dates = assignments.flatMap(({ opensMs, dueMs, closesMs }) => [opensMs, dueMs, closesMs]);
  if (dates.some((ms) => ms !== null && ms <= nowMs)) return true;
  return hasSubmissions && assignments.some(({ opensMs }) => opensMs === null);
}

interface Class {
  bare: readonly BoardRow[];
  /** By account id, for everybody who has grades. */
  facts: ReadonlyMap<string, Activity>;
  /** By account id, for the present members who share their work. */
  members: ReadonlyMap<string, Measured>;
}

/** Read once per page. */
export const readCohortCourse = cache((cohortId: string): Promise<Course> => readCourse(database(), cohortId));

/** A cohort's learners and their work. The caller must have checked the policy. */
export async function readClass(cohort: CohortDetail, course: Course): Promise<Class> {
  const graded = [...cohort.members, ...cohort.former].filter(hasGrades).map(({ id }) => id);
  const [facts, bare] = await Promise.all([
    listLearnerFacts(asCohort(cohort.id), graded, course),
    listBareRows(cohort),
  ]);
  const at = now();
  const members = new Map(
    bare
      .filter(({ id, left, examsOnly }) => !left && !examsOnly && facts.has(id))
      .map(({ id }) => [id, measure(facts.get(id)!, course, at)]),
  );
  return { bare, facts, members };
}

/** The board's rows without anyone's work, sorted by name. */
export async function listBareRows({ id: cohortId, members, former }: CohortDetail): Promise<BoardRow[]> {
  const sections = await readSections(cohortId);
  const gone = new Set(former.map(({ id }) => id));
  return [...members, ...former]
    .filter(({ role, removed }) => role === 'learner' && !removed)
    .map(({ id, name, shares, examined }): BoardRow => ({
      id,
      name,
      section: sections.get(id) ?? null,
      left: gone.has(id),
      atWork: false,
      examsOnly: (examined && !shares) || undefined,
      work: null,
    }))
    .sort((one, other) => byName.compare(one.name, other.name));
}
