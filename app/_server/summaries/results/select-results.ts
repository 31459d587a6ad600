/** How one assignment went, for its cohort's managers. */
import { findAssignment, type Assignment } from '#content/course/course.ts';
import { lacksPoints, triesFor, type Measured } from '#content/course/measure.ts';
import { stagesIn } from '#content/kata-files/material.ts';
import { commonestLanguage } from '#content/trouble/rule-language.ts';
import { stageReached, type StageReached } from '#content/trouble/stage-reached.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { countScoredStrictly, readDeciding } from '#domain/work/standing/verdicts.ts';
import { selectOptionalCohort, type CohortDetail } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { readRuleTitles, type TitleOfRule } from '#server/work/submission/rule-titles.ts';
import type { BrokenRule } from '../board/board.ts';
import { rulesOf } from '../board/broken-rules.ts';
import { readClass, readCohortCourse } from '../board/select-board.ts';
import { distributionOf, type Distribution } from './distribution.ts';
import { mistakesOf, type Mistake, type Result } from './mistakes.ts';
import { timesOf, type Times } from './times.ts';
import { readWritten, type Written } from './written.ts';

/** What the class's tries of a homework show, whether or not they earn points. */
export interface Tries {
  rules: readonly BrokenRule[];
  /** The titles of the kata's stages, in order. */
  stages: readonly string[];
  /** One for each learner who has tried it. */
  reached: readonly StageReached[];
}

export interface Results {
  cohort: CohortDetail;
  assignment: Assignment;
  distribution: Distribution;
  /** How many learners share too little to be counted. */
  unshared: number;
  /** See `countScoredStrictly`. */
  scoredStrictly: number;
  mistakes: readonly Mistake[];
  times: Times;
  /** Null for an exam, and for written work. */
  tries: Tries | null;
  written: Written | null;
}

/** Returns null unless the actor manages the cohort and its course has the assignment. Also null while it is archived. */
export async function selectOptionalResults(actor: Actor, cohortId: string, id: string): Promise<Results | null> {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return null;
  const course = await readCohortCourse(cohortId);
  const assignment = findAssignment(course, id);
  if (assignment === undefined) return null;
  const index = course.assignments.indexOf(assignment);
  const [{ bare, facts, members }, titleOf] = await Promise.all([
    readClass(cohort, course),
    readRuleTitles({ all: [assignment.definition] }),
  ]);

  // A former member counts only in an exam that they sat. Otherwise each dropout would add a 0 to every assignment.
  const listed = bare
    .map(({ id: account, name, left }) => ({ id: account, name, left, grade: facts.get(account)?.grades[index] }))
    .filter(({ left, grade }) => !left || grade?.exam?.sitting);
  const results = listed.flatMap(({ grade, ...learner }): Result[] =>
    grade && !grade.hidden ? [{ ...learner, grade }] : [],
  );
  const lacking = results.filter(({ grade }) => lacksPoints(grade));
  const deciding = await readDeciding(asCohort(cohortId), assignment, lacking);
  const measured = [...members.values()];
  return {
    cohort,
    assignment,
    distribution: distributionOf(
      results.map(({ grade }) => grade),
      assignment.points,
    ),
    unshared: listed.length - results.length,
    scoredStrictly: await countScoredStrictly(asCohort(cohortId), assignment, results),
    mistakes: mistakesOf(
      lacking.map((result) => ({ ...result, deciding: deciding.get(result.id) })),
      titleOf,
    ),
    times: timesOf(measured, course, index),
    tries: assignment.supervised ? null : await readTriesOf(measured, assignment, index, titleOf),
    written: await readWritten(actor, { cohortId, course, assignment }, measured),
  };
}

async function readTriesOf(
  learners: readonly Measured[],
  assignment: Assignment,
  index: number,
  titleOf: TitleOfRule,
): Promise<Tries | null> {
  const { kata, definition } = assignment;
  const all = learners.map((learner) => triesFor(learner, assignment, index));
  const language = commonestLanguage(all.flatMap((tries) => tries.at(-1)?.language ?? []));
  const stages = stagesIn(await readMaterial(database(), definition), language);
  if (stages.length === 0) return null;
  // Once the homework has all the passes that it asks for, practising it again moves nobody back.
  const reached = all.flatMap((tries, place): StageReached[] => {
    if (tries.length === 0) return [];
    return [learners[place]!.grades[index]!.state === 'open' ? stageReached(tries, stages) : 'passed'];
  });
  return { rules: rulesOf(kata, all, titleOf), stages: stages.map(({ title }) => title), reached };
}
