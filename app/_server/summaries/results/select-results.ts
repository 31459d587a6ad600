/** How one assignment went, for its cohort's managers. */
import { findAssignment, type Assignment, type Course } from '#content/course/course.ts';
import { marksOn, timelyTexts, type TimelyText } from '#content/course/marked.ts';
import { lacksPoints, triesFor, type Measured } from '#content/course/measure.ts';
import { inScope, ofAssignment } from '#content/course/scope.ts';
import { stagesIn } from '#content/kata-files/material.ts';
import type { Choice } from '#content/katas/outage-postmortem/choices.ts';
import { judgeClaim } from '#content/katas/outage-postmortem/claims.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import type { QuestionKey } from '#content/prose/claim-verdicts.ts';
import { sumOfMarks, type Mark } from '#content/prose/rubric.ts';
import { commonestLanguage } from '#content/trouble/rule-language.ts';
import { stageReached, type StageReached } from '#content/trouble/stage-reached.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { countScoredStrictly, readDeciding } from '#domain/work/standing/verdicts.ts';
import { listFirstClaims, type MadeClaims } from '#domain/work/writing/incidents.ts';
import { findRubric, rubricOf } from '#domain/writing/rubric-of.ts';
import { selectOptionalCohort, type CohortDetail } from '#server/cohorts/cohort/queries.ts';
import { selectOptionalOwnKey } from '#server/cohorts/incident/own.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { readRuleTitles, type TitleOfRule } from '#server/work/submission/rule-titles.ts';
import type { BrokenRule } from '../board/board.ts';
import { commonBrokenRules } from '../board/broken-rules.ts';
import { readClass, readCohortCourse } from '../board/select-board.ts';
import {
  costlyMistakes,
  passTimes,
  pointDistribution,
  type Distribution,
  type Mistake,
  type Result,
  type Times,
} from './results.ts';
import { readRegrading, type Regrading } from './select-regrading.ts';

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
  /** Null for homework without a clock. */
  times: Times | null;
  regrading: Regrading | null;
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
    .filter(({ left, grade }) => (!left || grade?.exam?.sitting) && !grade?.exempt);
  const results = listed.flatMap(({ grade, ...learner }): Result[] =>
    grade && !grade.hidden ? [{ ...learner, grade }] : [],
  );
  const lacking = results.filter(({ grade }) => lacksPoints(grade));
  const deciding = await readDeciding(asCohort(cohortId), assignment, lacking);
  const measured = [...members.values()];
  return {
    cohort,
    assignment,
    distribution: pointDistribution(
      results.map(({ grade }) => grade),
      assignment.points,
    ),
    unshared: listed.length - results.length,
    scoredStrictly: await countScoredStrictly(asCohort(cohortId), assignment, results),
    mistakes: costlyMistakes(
      lacking.map((result) => ({ ...result, deciding: deciding.get(result.id) })),
      titleOf,
      assignment.supervised || assignment.timed,
    ),
    times: assignment.supervised || assignment.timed ? passTimes(measured, course, index) : null,
    regrading: await readRegrading({ cohort, course, assignment }, results),
    tries: assignment.supervised ? null : await readClassTries(measured, assignment, index, titleOf),
    written: await readWritten(actor, { cohortId, course, assignment }, measured),
  };
}

async function readClassTries(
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
    const { state, regraded, shares } = learners[place]!.grades[index]!;
    if (state !== 'open') return ['passed'];
    const stage = stageReached(tries, stages);
    // A regrade has taken that pass away.
    return [
      stage === 'passed' && regraded && !(shares && shares.held === shares.stages) ? (shares?.held ?? null) : stage,
    ];
  });
  return { rules: commonBrokenRules(kata, all, titleOf), stages: stages.map(({ title }) => title), reached };
}

export interface WrongClaim {
  incident: string;
  /** From 1. */
  question: number;
  choice: Choice;
  why: string;
  /** `learners` made it, `of` those who made claims about this incident. */
  learners: number;
  of: number;
}

/** How an assignment's written work went. */
export interface Written {
  /** For each rubric line, how many texts got each mark. */
  lines: ({ text: string } & Record<Mark, number>)[];
  /** `mean` is in lines met per text. */
  reviewers: { name: string; texts: number; mean: number }[];
  /** Null for an argument. */
  wrongClaims: WrongClaim[] | null;
}

interface Subject {
  cohortId: string;
  course: Course;
  assignment: Assignment;
}

/** Covers the texts that can earn its points. Null if it asks for none. */
async function readWritten(
  actor: Actor,
  { cohortId, course, assignment }: Subject,
  learners: readonly Measured[],
): Promise<Written | null> {
  const { kata, supervised } = assignment;
  const kind = assignment.definition.prose;
  if (kind === undefined || supervised) return null;
  const index = course.assignments.indexOf(assignment);
  const texts = learners.flatMap(({ work, grades }) => {
    const scope = {
      ...grades[index]!,
      revisionsExpire: !assignment.beforeReleases,
      sittings: grades.flatMap(({ exam }) => exam?.attempt ?? []),
    };
    return timelyTexts(inScope(ofAssignment(work, assignment, course), scope), kind);
  });
  const lines =
    kind === 'argument'
      ? rubricOf({ kind, kata, incident: null }).lines
      : questions.map(({ question }, place) => ({ id: `q${place + 1}`, text: question }));
  const count = (line: string, mark: Mark) => texts.filter(({ marked }) => marksOn(marked)[line] === mark).length;
  const firstIds = texts.map(({ first }) => first.id);
  return {
    lines: lines.map(({ id, text }) => ({
      text,
      met: count(id, 'met'),
      partly: count(id, 'partly'),
      missing: count(id, 'missing'),
    })),
    reviewers: await listReviewers(cohortId, texts, lines.length),
    wrongClaims:
      kind === 'analysis'
        ? await listWrongClaims(actor, kata, await listFirstClaims(asCohort(cohortId), firstIds))
        : null,
  };
}

/** A return may leave lines unmarked, which says nothing about how strict its reviewer is. */
async function listReviewers(
  cohortId: string,
  texts: readonly TimelyText[],
  lines: number,
): Promise<Written['reviewers']> {
  const whole = texts.filter(({ marked }) => Object.keys(marksOn(marked)).length === lines);
  const sums = new Map(whole.map(({ marked }) => [marked!.id, sumOfMarks(marksOn(marked))]));
  const rows = await database().$queryRaw<{ name: string; texts: string[] }[]>`
    select coalesce(a.name, ${erasedName}) as name, array_agg("writingId"::text) as texts
    from (
      select distinct on ("writingId") "writingId", "reviewerId" from "Review"
      where "writingId" = any(${uuids([...sums.keys()])}) and ${cohortId}::uuid = any("cohortIds")
      order by "writingId", "createdAt" desc, id desc
    ) as latest left join "Account" a on a.id = "reviewerId"
    group by a.id order by name, a.id`;
  return rows.map(({ name, texts: ids }) => ({
    name,
    texts: ids.length,
    mean: ids.reduce((sum, id) => sum + sums.get(id)!, 0) / ids.length,
  }));
}

const shownMax = 12;

/** The commonest first. */
async function listWrongClaims(actor: Actor, kata: string, rows: readonly MadeClaims[]): Promise<WrongClaim[]> {
  const found: WrongClaim[] = [];
  for (const [incident, made] of Map.groupBy(rows, (row) => row.incident)) {
    const own = await selectOptionalOwnKey(actor, incident, { earned: false });
    const keys = (own ?? findRubric({ kind: 'analysis', kata, incident }))?.keys;
    if (keys) found.push(...wrongIn(incident, made, keys));
  }
  return found.toSorted((one, other) => other.learners - one.learners).slice(0, shownMax);
}

const wrongIn = (incident: string, made: readonly MadeClaims[], keys: readonly QuestionKey[]): WrongClaim[] =>
  questions.flatMap((question, index) => {
    const wrong = made
      .flatMap(({ claims }) => judgeClaim(question, claims, keys[index]!) ?? [])
      .flatMap(({ chosen, bestFit, whyRight }) =>
        chosen.map((one) => ({ ...one, why: one.why || `${bestFit} ${whyRight}`.trim() })),
      )
      .filter(({ verdict }) => verdict === 'wrong');
    return [...Map.groupBy(wrong, ({ choice }) => choice)].map(([choice, alike]) => ({
      incident,
      question: index + 1,
      choice,
      why: alike[0]!.why,
      learners: alike.length,
      of: made.length,
    }));
  });
