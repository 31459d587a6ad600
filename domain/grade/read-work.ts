/** Reads the work behind many learners' grades, in a fixed number of queries. Checks no policy. */
import type { Assignment, Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { remembered } from '#content/course/remembered.ts';
import { homeworkOf, outsideOf, type Scopes } from '#content/course/scope.ts';
import { earnedStages } from '#content/course/shares.ts';
import type { AttemptItem, InstructorReview, ReviewState, SubmissionItem, WorkItem } from '#content/standing/work.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import { dateOf, type Reading } from '../bulk-sql.ts';
import type { Versions } from './rows-by-learner.ts';
import {
  readEveryFailure,
  readExamined,
  readFailures,
  readPasses,
  readWritings,
  type AttemptColumns,
  type PassRow,
  type ReviewRow,
  type SubmissionRow,
  type WritingRow,
} from './work-rows.ts';

interface Enrolled {
  course: Course;
  enrolments: ReadonlyMap<string, Enrolment>;
}

/**
 * By account id: their passed and unjudged submissions with a clock, their texts, and their failures if one of the
 * courses has partial credit or an exam.
 */
export async function readWork(
  reading: Reading,
  versions: Versions,
  enrolled: readonly Enrolled[],
): Promise<Map<string, readonly WorkItem[]>> {
  const assignments = enrolled.flatMap(({ course }) => course.assignments);
  const [passes, writings] = await Promise.all([readPasses(reading, versions), readWritings(reading, versions)]);
  const marksArguments = assignments.some(({ markedText }) => markedText === 'argument');
  const outsiders = new Map(
    [...versions].filter(
      ([id]) =>
        enrolled.some((one) => passedOutside(id, passes.get(id)!, one)) ||
        (marksArguments && arguedElsewhere(passes.get(id)!, writings.get(id)!)),
    ),
  );

  // Only now, so that a submission which fails meanwhile is read either as waiting or with its stages.
  const [failures, everyFailure, examined] = await Promise.all([
    assignments.some(givesShares) ? readFailures(reading, versions) : null,
    outsiders.size > 0 ? readEveryFailure(reading, outsiders) : null,
    assignments.some(({ supervised }) => supervised) ? readExamined(reading, versions) : null,
  ]);
  return new Map(
    [...passes].map(([id, own]) => [
      id,
      workOf(own, writings.get(id)!, everyFailure?.get(id) ?? failures?.get(id), examined?.get(id)),
    ]),
  );
}

const givesShares = ({ partial, supervised, definition }: Assignment): boolean =>
  partial && !supervised && definition.languages.length > 0;

/** Whether one of the learner's passes earns an assignment nothing, so that a failure may earn it more. */
function passedOutside(id: string, passes: Rows, { course, enrolments }: Enrolled): boolean {
  const learner = enrolments.get(id);
  if (learner === undefined || !course.assignments.some(givesShares)) return false;
  return isAnyOutside(passes, course, homeworkOf(course, learner).scopes);
}

/** With a better argument, an attempt that failed may earn more than one that passed. */
const arguedElsewhere = (passes: Rows, writings: readonly WritingRow[]): boolean =>
  writings.some(
    ({ kind, kata, attemptId }) =>
      kind === 'argument' && passes.some((pass) => pass.kata === kata && pass.attemptId !== attemptId),
  );

const isAnyOutside = remembered((passes: Rows, { assignments }: Course, scopes: Scopes) =>
  itemsOf(passes).some((pass) =>
    assignments.some((one, index) => givesShares(one) && one.kata === pass.kata && outsideOf(pass, [], scopes[index]!)),
  ),
);

type Rows = readonly SubmissionRow[];

const itemsOf = remembered((passes: Rows) => passes.map(submissionItem));

const workOf = remembered((passes: Rows, writings: readonly WritingRow[], failures: Rows = [], examined: Rows = []) => {
  const submissions = [...itemsOf(passes), ...[...failures, ...examined].map(submissionItem)];
  const texts = Map.groupBy(writings, ({ id }) => id);
  return [...new Map(submissions.map((one) => [one.id, one])).values(), ...texts.values().map(writingItem)];
});

function attemptItem(row: AttemptColumns): AttemptItem {
  const { attemptId: id, kata, incident, mode, number, end } = row;
  const startedAt = new Date(row.startedMs);
  const deadlineAt = dateOf(row.deadlineMs);
  const endedAt = dateOf(row.endedMs);
  return {
    id,
    kata,
    incident,
    mode,
    number,
    startedAt,
    deadlineAt,
    standardDeadlineAt: dateOf(row.standardMs),
    endedAt,
    end,
  };
}

/** Fills in only what a requirement needs from a pass. The verdict's other fields are not read and stay empty. */
export function passItem(row: PassRow): SubmissionItem {
  const { id, kata, language, pastedPercent, part } = row;
  const at = new Date(row.atMs);
  const attempt = attemptItem(row);
  return {
    kind: 'submission',
    id,
    kata,
    language,
    pastedPercent,
    part,
    outcome: 'passed',
    at,
    attempt,
    usedMs: usedMs(attempt, at),
    headline: null,
    suite: '',
    traceHash: '',
    bonus: [],
  };
}

function submissionItem(row: SubmissionRow): SubmissionItem {
  if (row.outcome === 'passed') return passItem(row);
  // Only the count is stored. Points do not depend on which goals make it up, so the first stages stand in for them.
  const earned = row.earnedStages ?? null;
  const results = (row.outcomes ?? []).map((outcome, index) => ({
    id: row.stages![index]!,
    outcome,
    earns: earned === null ? undefined : index < earned,
  }));
  return { ...passItem(row), outcome: row.outcome, held: earnedStages(row.kata, results) };
}

function writingItem(rows: readonly WritingRow[]): WorkItem {
  const row = rows[0]!;
  const all = rows.filter((one) => one.outcome !== null);
  if (all.length > 1)
    all.sort((one, other) => one.reviewedMs - other.reviewedMs || (one.reviewId < other.reviewId ? -1 : 1));
  const { kind, id, kata, incident, words } = row;
  const at = new Date(row.atMs);
  const attempt = row.attemptId === null ? null : attemptItem(row);
  const used = attempt && usedMs(attempt, at);
  const reviews = all.filter(({ selfAssessed }) => !selfAssessed).map(instructorReview);
  return {
    kind,
    id,
    kata,
    incident,
    ...(row.sameAs !== null && { sameAs: row.sameAs }),
    words,
    at,
    attempt,
    usedMs: used,
    sentence: null,
    review: beforeReviews(row, all),
    reviews,
  };
}

/** The instructor's name is not read and stays empty. */
const instructorReview = ({ outcome, cohortIds, marks, reviewedMs }: ReviewRow): InstructorReview => ({
  outcome,
  cohortIds,
  marks: marks ?? undefined,
  at: new Date(reviewedMs),
  by: { kind: 'instructor', name: '' },
});

/** Its state without the instructors' reviews, among which each cohort picks for itself. */
function beforeReviews({ complete }: WritingRow, reviews: readonly ReviewRow[]): ReviewState {
  if (!complete) return { kind: 'incomplete' };
  const own = reviews.findLast(({ selfAssessed }) => selfAssessed);
  return own
    ? { kind: own.outcome, at: new Date(own.reviewedMs), by: { kind: 'writer' } }
    : { kind: 'waiting', for: 'instructor' };
}
