/**
 * Reads the work behind many learners' grades, in one query per kind of row and without sources or traces. The queries
 * skip the submissions that cannot change a grade, and skipped-rows.database.test.ts holds them to that.
 */
import { isUntimed, type Assignment, type Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { remembered } from '#content/course/remembered.ts';
import { homeworkOf, outsideOf, withoutClock, type Scopes } from '#content/course/scope.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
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
 * By account id: their passed and unjudged submissions, their texts, and their failures if one of the courses has
 * partial credit or an exam. Practice is left out unless a course has homework without a clock.
 */
export async function readWork(
  versions: Versions,
  enrolled: readonly Enrolled[],
): Promise<Map<string, readonly WorkItem[]>> {
  const assignments = enrolled.flatMap(({ course }) => course.assignments);
  const untimed = assignments.filter(isUntimed);
  const readFor = (read: typeof readPasses, isNeeded: (id: string) => boolean) => {
    const byLearner = new Map([...versions.byLearner].filter(([id]) => isNeeded(id)));
    return byLearner.size > 0 ? read({ ...versions, byLearner }) : null;
  };

  const [passes, writings] = await Promise.all([
    (untimed.length > 0 ? readEveryPass : readPasses)(versions),
    readWritings(versions),
  ]);
  const sharing = assignments.filter(givesShares);
  const marksArguments = assignments.some(({ markedText }) => markedText === 'argument');

  // Only now, so that a submission which fails meanwhile is read either as waiting or with its stages.
  const lists = await Promise.all([
    sharing.some(({ timed }) => timed) ? readTimedFailures(versions) : null,
    sharing.some(isUntimed) ? readUntimedFailures(versions) : null,
    sharing.length > 0
      ? readFor(sharing.some(isUntimed) ? readEveryFailure : readEveryTimedFailure, (id) =>
          holdsIn(enrolled, id, hasLesserPass, passes.get(id)!),
        )
      : null,
    marksArguments ? readFor(readArguedFailures, (id) => arguedElsewhere(passes.get(id)!, writings.get(id)!)) : null,
    assignments.some(({ supervised }) => supervised) ? readExamined(versions) : null,
  ]);
  const work = new Map<string, readonly WorkItem[]>(
    [...passes].map(([id, own]) => [id, workItems(own, writings.get(id)!, ...lists.map((list) => list?.get(id)))]),
  );
  const repeated =
    untimed.length > 0 ? await readFor(readRepeated, (id) => holdsIn(enrolled, id, spansOpening, work.get(id)!)) : null;
  for (const [id, rows] of repeated ?? []) work.set(id, withRepeated(work.get(id)!, rows));
  return withRegradedWork(work, versions, enrolled);
}

const givesShares = ({ partial, supervised, definition }: Assignment): boolean =>
  partial && !supervised && definition.languages.length > 0;

/** Whether `test` holds for the learner's `work` in one of the courses. */
const holdsIn = <Work>(
  enrolled: readonly Enrolled[],
  id: string,
  test: (work: Work, course: Course, scopes: Scopes) => boolean,
  work: Work,
): boolean =>
  enrolled.some(({ course, enrolments }) => {
    const learner = enrolments.get(id);
    return learner !== undefined && test(work, course, homeworkOf(course, learner).scopes);
  });

/** Whether a pass earns an assignment nothing, or only a percentage, so that a failure may matter beside it. */
const hasLesserPass = remembered((passes: Rows, { assignments }: Course, scopes: Scopes) =>
  assignments.some((assignment, index) => {
    if (!givesShares(assignment)) return false;
    const scope = scopes[index]!;
    const inFull = assignment.latePercent === null ? scope : { ...scope, closesMs: scope.dueMs ?? scope.closesMs };
    return submissionItems(passes).some(
      (pass) =>
        pass.kata === assignment.kata && outsideOf(isUntimed(assignment) ? withoutClock(pass) : pass, [], inFull),
    );
  }),
);

/** With a better argument, an attempt that failed may earn more than one that passed. */
const arguedElsewhere = remembered((passes: Rows, writings: Texts): boolean =>
  writings.some(({ kind, kata, attemptId, atMs }) => {
    if (kind !== 'argument') return false;
    const own = passes.filter((pass) => pass.kata === kata);
    // A pass that counts whenever the argument does beats its own attempt's failures in that language.
    const beatsFailures = (pass: Row): boolean =>
      pass.attemptId === attemptId &&
      pass.outcome === 'passed' &&
      pass.atMs <= Math.min(atMs, pass.standardMs ?? pass.deadlineMs ?? Infinity);
    return own.some(({ language }) => !own.some((pass) => pass.language === language && beatsFailures(pass)));
  }),
);

/**
 * The queries keep only an attempt's first submission with each result. Without a clock, that one may be too early
 * although a repeat of it is not.
 */
const spansOpening = remembered((work: readonly WorkItem[], { assignments }: Course, scopes: Scopes) =>
  assignments.some((assignment, index) => {
    const opensMs = isUntimed(assignment) ? scopes[index]!.opensMs : null;
    const goesOn = ({ endedAt, end }: AttemptItem): boolean => end === 'expired' || !endedAt || +endedAt >= opensMs!;
    return (
      opensMs !== null &&
      work.some(
        (one) => one.kind === 'submission' && one.kata === assignment.kata && +one.at < opensMs && goesOn(one.attempt),
      )
    );
  }),
);

type Row = SubmissionItemRow & AttemptItemRow;
type Rows = readonly Row[];
type Texts = readonly (WritingItemRow & (AttemptItemRow | { attemptId: null }))[];

const submissionItems = remembered((rows: Rows) => rows.map((row) => submissionItem(row, attemptItem(row))));

const distinct = (items: readonly WorkItem[]): WorkItem[] => [...new Map(items.map((one) => [one.id, one])).values()];

const workItems = remembered((passes: Rows, writings: Texts, ...more: (Rows | undefined)[]) => {
  const submissions = [passes, ...more].flatMap((rows) => (rows ? submissionItems(rows) : []));
  const texts = writings.map((row) => writingItem(row, row.attemptId === null ? null : attemptItem(row)));
  return [...distinct(submissions), ...texts];
});

const withRepeated = remembered((work: readonly WorkItem[], rows: Rows) =>
  distinct([...work, ...submissionItems(rows)]),
);

const submissionColumns = Prisma.sql`a."accountId", a.kata, a.incident, ${attemptItemColumns}, ${submissionItemColumns}`;

const hasClock = Prisma.sql`a.mode <> 'practice'`;
const anyAttempt = Prisma.sql`true`;

/** No index serves `state <> 'done'`, so that would read every submission. */
const mayPass = Prisma.sql`(s.outcome in ('passed', 'internal-error') or s.state in ('queued', 'running'))`;

/**
 * Reads the first pass per language of each of these attempts, because a course may count only some languages.
 * Likewise the first that may yet be a pass, since it waits for its verdict or met an error of ours.
 */
const passesIn = (attempts: Prisma.Sql) =>
  rowsByLearner<Row>(
    (ids) => Prisma.sql`
      select distinct on (a.id, s.language, s.outcome) ${submissionColumns}
      from "Submission" s join "Attempt" a on a.id = s."attemptId"
      where s."accountId" = any(${ids}) and ${attempts} and ${mayPass}
      order by a.id, s.language, s.outcome, s."createdAt", s.id`,
  );

export const readPasses = passesIn(hasClock);
const readEveryPass = passesIn(anyAttempt);

/** The condition of the index `Submission_shares_idx`. */
const earnsAShare = Prisma.sql`"judgedPart" is null and progress is not null
  and (progress->'stages'->>0 = 'held' or "earnedStages" > 0)`;

/**
 * The failures that may earn partial credit: each attempt's first with the same language and stages. Its best would not
 * do, because that may come after the time limit or the close, or after the learner left.
 */
const failuresAmong = (submissions: Prisma.Sql, attempts: Prisma.Sql): Prisma.Sql => Prisma.sql`
  select distinct on (a.id, s.language, "stageIds", outcomes, s."earnedStages") ${submissionColumns}, ${stageColumns}
  from ${submissions} join "Attempt" a on a.id = s."attemptId"
  where ${attempts} and ${earnsAShare}
  order by a.id, s.language, "stageIds", outcomes, s."earnedStages", s."createdAt", s.id`;

const submissionsOf = (ids: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`unnest(${ids}) as learner ("accountId") join "Submission" s using ("accountId")`;

const readEveryTimedFailure = rowsByLearner<Row>((ids) => failuresAmong(submissionsOf(ids), hasClock));
const readEveryFailure = rowsByLearner<Row>((ids) => failuresAmong(submissionsOf(ids), anyAttempt));

const readArguedFailures = rowsByLearner<Row>((ids) =>
  failuresAmong(
    Prisma.sql`(select distinct "attemptId" from "Writing" where "accountId" = any(${ids}) and kind = 'argument') as argued
      join "Submission" s using ("attemptId")`,
    anyAttempt,
  ),
);

/**
 * Leaves out a language's failures if it has one of these `passes`, unless the learner had left a cohort by then. That
 * is enough for a learner whose passes all earn their points in full.
 */
const failuresWithout = (passes: Prisma.Sql, attempts: Prisma.Sql) =>
  rowsByLearner<Row>(
    (ids) => Prisma.sql`
      with unpassed as materialized (
        select distinct "accountId", kata, language from "Submission" where "accountId" = any(${ids}) and ${earnsAShare}
        except select s."accountId", s.kata, s.language from "Submission" s join "Attempt" a on a.id = s."attemptId"
        where s."accountId" = any(${ids}) and outcome = 'passed' and "judgedPart" is null and ${passes}
          and not exists (select from "Membership" where "accountId" = s."accountId" and "leftAt" <= s."createdAt"))
      ${failuresAmong(Prisma.sql`unpassed join "Submission" s using ("accountId", kata, language)`, attempts)}`,
  );

const readTimedFailures = failuresWithout(
  Prisma.sql`${hasClock} and s."createdAt" <= coalesce(a."standardDeadlineAt", a."deadlineAt")`,
  hasClock,
);
const readUntimedFailures = failuresWithout(anyAttempt, anyAttempt);

/** Skips no submission that could earn points. */
const readRepeated = rowsByLearner<Row>(
  (ids) => Prisma.sql`
    select ${submissionColumns}, ${stageColumns} from ${submissionsOf(ids)} join "Attempt" a on a.id = s."attemptId"
    where ${mayPass} or ${earnsAShare}`,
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
