/** Builds a cohort's board in a fixed number of queries. It shows the same grades as the gradebook. */
import { cache } from 'react';
import { farBehind } from '#content/course/behind.ts';
import { isFirstOfKata, type Assignment, type Course } from '#content/course/course.ts';
import { byDate } from '#content/course/date-order.ts';
import { examWords } from '#content/course/exam-words.ts';
import type { Grade } from '#content/course/grade.ts';
import { measure, triesAt, type Activity, type Measured } from '#content/course/measure.ts';
import { totalOf } from '#content/course/points.ts';
import { isNeeded } from '#content/course/requirements.ts';
import { stuckWords } from '#content/trouble/stuck-words.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { listLearnerFacts } from '#domain/work/standing/activity.ts';
import { listOpenAttempts, type AtWork } from '#domain/work/summary/board.ts';
import { byName, hasGrades, selectOptionalCohort, type CohortDetail } from '#server/cohorts/cohort/queries.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { quoted, readRuleTitles, type TitleOfRule } from '#server/work/submission/rule-titles.ts';
import { roomAddress } from '../room/address.ts';
import type { Board, BoardCell, BoardColumn, BoardRow, BoardTable, BoardWork } from './board.ts';
import { nextLesson } from './broken-rules.ts';
import { katasOf } from './cohort-katas.ts';
import { resultsAddress } from './results-address.ts';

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
    lesson: nextLesson(course, measured, titleOf, nowMs),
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
  const assignments = course.assignments.toSorted(byDate);
  const columns = assignments.map((one) => boardColumn(cohortId, course, one));
  // A learner's grades come in the course's own order.
  const places = assignments.map((one) => course.assignments.indexOf(one));
  const behind = farBehind(members, now().getTime());
  const quotedTitle = quoted(titleOf);
  const workIn = ({ id }: BoardRow): BoardWork | null => {
    const member = members.get(id);
    const grades = (member ?? facts.get(id))?.grades;
    if (grades === undefined) return null;
    const work = gradesOnly(
      places.map((place) => grades[place]!),
      columns,
    );
    return member ? { ...work, ...activityOf(member, katas, quotedTitle), behind: behind.get(id) ?? null } : work;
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

/** A cohort's learners and their work. */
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

function boardColumn(cohortId: string, course: Course, assignment: Assignment): BoardColumn {
  const { id, kata, title, points, supervised, due, closes, dueMs, closesMs } = assignment;
  const { requirement, shortTitle, title: kataTitle } = assignment.definition;
  const usual = requirement?.column ?? { id: kata, title: shortTitle };
  const wall = due ?? closes;
  return {
    id: isFirstOfKata(assignment) ? usual.id : id,
    title: title === kataTitle ? usual.title : title,
    hint: title,
    counts: isNeeded(assignment, course),
    results: resultsAddress(cohortId, id),
    ...(supervised && { room: roomAddress(cohortId, id) }),
    due: wall === null ? null : { wall, atMs: (dueMs ?? closesMs)! },
    points,
  };
}

/** Enough for a former member, whose grades may rest on work that they no longer share, and one who shares only exams. */
const gradesOnly = (grades: readonly Grade[], columns: readonly BoardColumn[]): BoardWork => ({
  cells: grades.map(boardCell),
  met: grades.filter(({ state, exempt }, index) => (state === 'met' || exempt) && columns[index]!.counts).length,
  points: totalOf(grades),
  seenMs: null,
  stuck: [],
  behind: null,
});

/** `quotedTitle` names a rule within a sentence. */
function activityOf(
  learner: Measured,
  katas: KnownKatas,
  quotedTitle: TitleOfRule,
): Pick<BoardWork, 'seenMs' | 'stuck'> {
  const nameRule = (kata: string, rule: string): string =>
    quotedTitle(kata, rule, triesAt(kata, learner).at(-1)?.language);
  return {
    seenMs: learner.seenAt?.getTime() ?? null,
    stuck: learner.stuck.map((stuck) => stuckWords(stuck, katas.titleOf, nameRule)),
  };
}

function boardCell(grade: Grade): BoardCell {
  const { state, points, adjusted, missing, lateness, outside, hidden, exempt, untimed } = grade;
  const exam = grade.exam && { words: examWords(grade.exam, grade), hasPoints: points > 0 || !grade.pending };
  return { state, points, adjusted, missing, lateness, outside, hidden, exempt, untimed, exam };
}

/** The open attempts, read once per page. Empty if the actor does not manage the cohort or it is archived. */
export const listAtWork = cache(async (actor: Actor, cohortId: string): Promise<AtWork[]> => {
  const cohort = await selectOptionalCohort(actor, cohortId);
  return cohort === null || cohort.archived ? [] : listOpenAttempts(asCohort(cohortId));
});
