/**
 * Reads the work behind many learners' grades, in one query per kind of row and without sources or traces. The queries
 * skip the submissions that cannot change a grade, and skipped-rows.database.test.ts holds them to that.
 */
import type { Assignment, Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { remembered } from '#content/course/remembered.ts';
import { homeworkOf, outsideOf, type Scopes } from '#content/course/scope.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { Prisma } from '#prisma/generated/client.ts';
import {
  attemptItem,
  attemptItemColumns,
  stageColumns,
  submissionItem,
  submissionItemColumns,
  writingItem,
  writingItemColumns,
  type AttemptItemRow,
  type SubmissionItemRow,
  type WritingItemRow,
} from './items.ts';
import { withRegradedWork } from './regraded-work.ts';
import { rowsByLearner, type Versions } from './versions.ts';

interface Enrolled {
  course: Course;
  enrolments: ReadonlyMap<string, Enrolment>;
}

/**
 * By account id: their passed and unjudged submissions with a clock, their texts, and their failures if one of the
 * courses has partial credit or an exam.
 */
export async function readWork(
  versions: Versions,
  enrolled: readonly Enrolled[],
): Promise<Map<string, readonly WorkItem[]>> {
  const assignments = enrolled.flatMap(({ course }) => course.assignments);
  const [passes, writings] = await Promise.all([readPasses(versions), readWritings(versions)]);
  const marksArguments = assignments.some(({ markedText }) => markedText === 'argument');
  const outsiders = new Map(
    [...versions.byLearner].filter(
      ([id]) =>
        enrolled.some((one) => passedOutside(id, passes.get(id)!, one)) ||
        (marksArguments && arguedElsewhere(passes.get(id)!, writings.get(id)!)),
    ),
  );

  // Only now, so that a submission which fails meanwhile is read either as waiting or with its stages.
  const [failures, everyFailure, examined] = await Promise.all([
    assignments.some(givesShares) ? readFailures(versions) : null,
    outsiders.size > 0 ? readEveryFailure({ ...versions, byLearner: outsiders }) : null,
    assignments.some(({ supervised }) => supervised) ? readExamined(versions) : null,
  ]);
  const work = new Map<string, readonly WorkItem[]>(
    [...passes].map(([id, own]) => [
      id,
      workItems(own, writings.get(id)!, everyFailure?.get(id) ?? failures?.get(id), examined?.get(id)),
    ]),
  );
  return withRegradedWork(work, versions, enrolled);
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
const arguedElsewhere = (passes: Rows, writings: Texts): boolean =>
  writings.some(
    ({ kind, kata, attemptId }) =>
      kind === 'argument' && passes.some((pass) => pass.kata === kata && pass.attemptId !== attemptId),
  );

const isAnyOutside = remembered((passes: Rows, { assignments }: Course, scopes: Scopes) =>
  submissionItems(passes).some((pass) =>
    assignments.some((one, index) => givesShares(one) && one.kata === pass.kata && outsideOf(pass, [], scopes[index]!)),
  ),
);

type Row = SubmissionItemRow & AttemptItemRow;
type Rows = readonly Row[];
type Texts = readonly (WritingItemRow & (AttemptItemRow | { attemptId: null }))[];

const submissionItems = remembered((rows: Rows) => rows.map((row) => submissionItem(row, attemptItem(row))));

const workItems = remembered((passes: Rows, writings: Texts, failures: Rows = [], examined: Rows = []) => {
  const submissions = [passes, failures, examined].flatMap((rows) => submissionItems(rows));
  const texts = writings.map((row) => writingItem(row, row.attemptId === null ? null : attemptItem(row)));
  return [...new Map(submissions.map((one) => [one.id, one])).values(), ...texts];
});

const submissionColumns = Prisma.sql`a."accountId", a.kata, a.incident, ${attemptItemColumns}, ${submissionItemColumns}`;

/**
 * Reads the first pass per language of each attempt that has a clock, because a course may count only some languages.
 * Likewise the first that may yet be a pass, since it waits for its verdict or met an error of ours.
 */
export const readPasses = rowsByLearner<Row>(
  (ids) => Prisma.sql`
    select distinct on (a.id, s.language, s.outcome) ${submissionColumns}
    from "Submission" s join "Attempt" a on a.id = s."attemptId"
    where s."accountId" = any(${ids}) and a.mode <> 'practice'
      -- No index serves <> 'done', so that would read every submission.
      and (s.outcome in ('passed', 'internal-error') or s.state in ('queued', 'running'))
    order by a.id, s.language, s.outcome, s."createdAt", s.id`,
);

/** The condition of the index `Submission_shares_idx`. */
const earnsAShare = Prisma.sql`"judgedPart" is null and progress is not null
  and (progress->'stages'->>0 = 'held' or "earnedStages" > 0)`;

/**
 * The failures that may earn partial credit: each attempt's first with the same language and stages. Its best would not
 * do, because that may come after the time limit or the close, or after the learner left.
 */
const failuresAmong = (submissions: Prisma.Sql): Prisma.Sql => Prisma.sql`
  select distinct on (a.id, s.language, "stageIds", outcomes, s."earnedStages") ${submissionColumns}, ${stageColumns}
  from ${submissions} join "Attempt" a on a.id = s."attemptId"
  where a.mode <> 'practice' and ${earnsAShare}
  order by a.id, s.language, "stageIds", outcomes, s."earnedStages", s."createdAt", s.id`;

const readEveryFailure = rowsByLearner<Row>((ids) =>
  failuresAmong(Prisma.sql`unnest(${ids}) as learner ("accountId") join "Submission" s using ("accountId")`),
);

/**
 * Leaves out a language's failures if it has a pass in time, unless the learner had left a cohort by then. That is
 * enough for a learner whose passes all lie within their windows.
 */
const readFailures = rowsByLearner<Row>(
  (ids) => Prisma.sql`
    with unpassed as materialized (
      select distinct "accountId", kata, language from "Submission" where "accountId" = any(${ids}) and ${earnsAShare}
      except select s."accountId", s.kata, s.language from "Submission" s join "Attempt" a on a.id = s."attemptId"
      where s."accountId" = any(${ids}) and outcome = 'passed' and "judgedPart" is null
        and a.mode <> 'practice' and s."createdAt" <= coalesce(a."standardDeadlineAt", a."deadlineAt")
        and not exists (select from "Membership" where "accountId" = s."accountId" and "leftAt" <= s."createdAt"))
    ${failuresAmong(Prisma.sql`unpassed join "Submission" s using ("accountId", kata, language)`)}`,
);

/** Reads each sitting's first submission with the same outcome and stages. No pass elsewhere makes them needless. */
const readExamined = rowsByLearner<Row>(
  (ids) => Prisma.sql`
    select distinct on (a.id, s.outcome, "stageIds", outcomes, s."earnedStages") ${submissionColumns}, ${stageColumns}
    from "Attempt" a join "Submission" s on s."attemptId" = a.id
    where a."accountId" = any(${ids}) and a.sitting is not null
    order by a.id, s.outcome, "stageIds", outcomes, s."earnedStages", s."createdAt", s.id`,
);

const readWritings = rowsByLearner<Texts[number]>(
  (ids) => Prisma.sql`
    select w."accountId", ${writingItemColumns()}, ${attemptItemColumns}
    from "Writing" w left join "Attempt" a on a.id = w."attemptId" where w."accountId" = any(${ids})`,
);
