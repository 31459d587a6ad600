/** Builds a cohort's dashboard from a fixed number of queries and then pure functions. */
import { findKata } from '#content/catalogue.ts';
import type { Measured } from '#content/course/measure.ts';
import { readStages, type KataStages } from '#content/kata-files/read-stages.ts';
import { commonestLanguage } from '#content/trouble/rule-language.ts';
import { now } from '#domain/clock.ts';
import { selectOptionalCohort, byName, type CohortDetail } from '#server/cohorts/cohort/queries.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listLearnerFacts } from '#server/work/standing/learner-facts.ts';
import { quoted, readRuleTitles, type TitleOfRule } from '#server/work/submission/rule-titles.ts';
import { roomAddress } from '../room/address.ts';
import { listAtWork } from './at-work.ts';
import type { Board, BoardRow, BoardTable, BoardColumn, BoardWork } from './board.ts';
import { rulesOf } from './broken-rules.ts';
import { triesAt } from './effort.ts';
import { gradesOnlyOf, workOf } from './learner-row.ts';
import { readSyllabus, type CohortSyllabus } from './syllabus.ts';
import { timesOf } from './times.ts';

/**
 * Returns null unless the actor manages the cohort. Also null while it is archived, when nobody sees its learners'
 * work.
 */
export async function selectOptionalBoard(actor: Actor, cohortId: string): Promise<Board | null> {
  const found = await selectOptionalTable(actor, cohortId);
  if (found === null) return null;
  const { table, syllabus, measured, titleOf } = found;
  const tried = measured.flatMap(({ katas }) => katas);
  return {
    ...table,
    begun: hasBegun(table, syllabus),
    times: timesOf(measured, syllabus.course),
    rules: rulesOf(tried, titleOf),
  };
}

interface Table {
  table: BoardTable;
  syllabus: CohortSyllabus;
  /** Only the present members who share their work. */
  measured: readonly Measured[];
  titleOf: TitleOfRule;
}

/** The board's table without the panels beside it. Null in the same cases. */
export async function selectOptionalTable(actor: Actor, cohortId: string): Promise<Table | null> {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return null;
  const graded = [...cohort.members, ...cohort.former].filter(
    ({ shares, examined, removed }) => (shares || examined) && !removed,
  );
  const syllabus = await readSyllabus(cohortId);
  const [facts, bare, open, titleOf] = await Promise.all([
    listLearnerFacts(
      cohortId,
      graded.map(({ id }) => id),
      syllabus.course,
    ),
    listBareRows(cohort),
    listAtWork(actor, cohortId),
    readRuleTitles(),
  ]);
  const members = new Map(
    bare
      .filter(({ id, left, examsOnly }) => !left && !examsOnly && facts.has(id))
      .map(({ id }) => [id, syllabus.measure(facts.get(id)!)]),
  );
  const measured = [...members.values()];
  const stages = await readStages((kata) =>
    commonestLanguage(
      measured.map((learner) => triesAt(kata, learner).at(-1)?.language).filter((one) => one !== undefined),
    ),
  );
  const columns = columnsOf(cohortId, syllabus, stages);
  const terms = { columns, stages, nameOf: quoted(titleOf) };
  const workIn = ({ id }: BoardRow): BoardWork | null => {
    if (!facts.has(id)) return null;
    return members.has(id) ? workOf(members.get(id)!, terms) : gradesOnlyOf(facts.get(id)!.grades, columns);
  };
  const atWork = new Set(open.map(({ accountId }) => accountId));
  const rows = bare.map((row) => ({ ...row, atWork: atWork.has(row.id), work: workIn(row) }));
  return { table: { columns, rows }, syllabus, measured, titleOf };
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

/** A date of the course has passed, or a learner has submitted something and the others have no date to wait for. */
function hasBegun({ columns, rows }: BoardTable, { course, unopened }: CohortSyllabus): boolean {
  const opened = course.katas.filter(({ kata }) => !unopened.includes(kata));
  if (opened.some(({ opens }) => opens !== null)) return true;
  if (columns.some(({ due }) => due !== null && due.atMs <= now().getTime())) return true;
  return opened.length > 0 && rows.some(({ work }) => work?.cells.some(({ tries }) => tries > 0));
}

function columnsOf(cohortId: string, { course, set, requirements }: CohortSyllabus, stages: KataStages): BoardColumn[] {
  return course.katas.map(({ kata, due, points, exam }, index) => {
    const { requirement, shortTitle } = findKata(kata)!;
    return {
      ...(requirement?.column ?? { id: kata, title: shortTitle }),
      hint: set[index]!.title,
      kata,
      stages: stages.get(kata)?.map(({ title }) => title) ?? [],
      counts: requirements.includes(set[index]!),
      ...(exam && { room: roomAddress(cohortId, kata) }),
      due: due ? { wall: due, atMs: course.duesMs.get(kata)! } : null,
      points,
    };
  });
}
