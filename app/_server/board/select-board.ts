/** Builds a cohort's dashboard from a fixed number of queries and then pure functions. */
import { variants } from '#content/catalogue.ts';
import type { Measured } from '#content/course/measure.ts';
import { kataOf, type Syllabus } from '#content/course/syllabus.ts';
import { readStages, type KataStages } from '#content/kata-files/read-stages.ts';
import { commonestLanguage } from '#content/trouble/rule-language.ts';
import { stuckWords } from '#content/trouble/stuck-words.ts';
import { now } from '#domain/clock.ts';
import { momentOf } from '#domain/cohort/moment-of.ts';
import { selectOptionalCohort, byName } from '../cohort/queries.ts';
import type { Actor } from '../session/actor.ts';
import { listLearnerFacts } from '../standing/learner-facts.ts';
import { quoted, readRuleTitles, type TitleOfRule } from '../submission/rule-titles.ts';
import { listAtWork } from './at-work.ts';
import type { Board, BoardRow, BoardTable, BoardColumn } from './board.ts';
import { rulesOf } from './broken-rules.ts';
import { triesAt, workOf } from './learner-row.ts';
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
    times: timesOf(measured, syllabus),
    rules: rulesOf(tried, titleOf),
  };
}

interface Table {
  table: BoardTable;
  syllabus: CohortSyllabus;
  /** Only the learners who share their work. */
  measured: readonly Measured[];
  titleOf: TitleOfRule;
}

/** The board's table without the panels beside it. Null in the same cases. */
export async function selectOptionalTable(actor: Actor, cohortId: string): Promise<Table | null> {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return null;
  const learners = cohort.members.filter(({ role, removed }) => role === 'learner' && !removed);
  const [facts, open, syllabus, titleOf] = await Promise.all([
    listLearnerFacts(
      cohortId,
      learners.filter(({ shares }) => shares).map(({ id }) => id),
    ),
    listAtWork(actor, cohortId),
    readSyllabus(cohortId),
    readRuleTitles(),
  ]);
  const atWork = new Set(open.map(({ accountId }) => accountId));
  const measured = new Map([...facts].map(([id, activity]) => [id, syllabus.measure(activity)]));
  const stages = await readStages((kata) =>
    commonestLanguage([...measured.values()].flatMap((learner) => triesAt(kata, learner).at(-1)?.language ?? [])),
  );
  const nameOf = quoted(titleOf);
  const workOfLearner = (learner: Measured) =>
    workOf(learner, {
      syllabus,
      stages,
      wordsOf: (stuck) =>
        stuckWords(stuck, (kata, rule) => nameOf(kata, rule, triesAt(kata, learner).at(-1)?.language)),
    });
  const rows = learners
    .map(({ id, name }): BoardRow => {
      const learner = measured.get(id);
      return { id, name, atWork: atWork.has(id), work: learner ? workOfLearner(learner) : null };
    })
    .toSorted((one, other) => byName.compare(one.name, other.name));
  const table = { isStandard: syllabus.isStandard, columns: columnsOf(syllabus, syllabus.course.zone, stages), rows };
  return { table, syllabus, measured: [...measured.values()], titleOf };
}

/** A date of the course has passed, or a learner has submitted something and the others have no date to wait for. */
function hasBegun({ columns, rows }: BoardTable, { course, unopened }: CohortSyllabus): boolean {
  const opened = course.katas.filter(({ kata }) => !unopened.includes(kata));
  if (opened.some(({ opens }) => opens !== null)) return true;
  if (columns.some(({ due }) => due !== null && due.atMs <= now().getTime())) return true;
  return opened.length > 0 && rows.some(({ work }) => work?.cells.some(({ tries }) => tries > 0));
}

/** As many as fit beside the names. */
const columnsMax = 5;

/** In the order of a learner's `standings` (content/course/measure.ts). `zone` is the one that the dates are in. */
export function columnsOf(
  { course, requirements, optional }: Syllabus,
  zone: string,
  stages: KataStages,
): BoardColumn[] {
  const all = [...requirements, ...optional];
  return all.map((requirement, index) => {
    const kata = kataOf(requirement);
    const set = course.katas.find((one) => one.kata === kata);
    const isApart = variants.some(({ slug }) => slug === kata) && all.length > columnsMax;
    return {
      ...requirement.column,
      hint: requirement.title,
      set: isApart ? 'variants' : 'standard',
      kata,
      stages: stages.get(kata ?? '')?.map(({ title }) => title) ?? [],
      counts: index < requirements.length,
      due: set?.due ? { wall: set.due, atMs: momentOf(set.due, zone, 'due') } : null,
      points: set?.points ?? null,
    };
  });
}
