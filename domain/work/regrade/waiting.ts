/** The new verdicts that wait in `Regrade`: what they would do to points, and applying them. It reads no trace. */
import type { Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { gradesOf, type Grade } from '#content/course/grade.ts';
import { earnedStages } from '#content/course/shares.ts';
import type { SubmissionItem, WorkItem } from '#content/standing/work.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { ms, uuids } from '#domain/bulk-sql.ts';
import { keepChange, keepChanges } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { tell } from '#domain/queue.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { eachWhenFree, givingWay } from '#prisma/give-way.ts';
import { readEnrolments } from '../access/enrolments.ts';
import { cohortReader, unrestricted, type Unrestricted } from '../access/reader.ts';
import { readWork } from '../standing/graded-work.ts';
import {
  attemptItem,
  attemptItemColumns,
  submissionItem,
  type AttemptItemRow,
  type SubmissionItemRow,
} from '../standing/items.ts';
import { readVersions } from '../standing/versions.ts';
import { compareStored } from '../submission/comparison.ts';
import { countGains, regradeGain, type Gain, type Result } from './gain.ts';

export interface Waiting {
  accountId: string;
  gain: Gain;
  /** The stored verdict's kind. */
  was: Result['kind'];
  /**
   * Whether its attempt will count as submitted. The learner gave that up because we said that it had not passed. If
   * another of its submissions had passed, they knew what they gave up.
   */
  keepsAttempt: boolean;
  /** As grades will see it afterwards. */
  submission: SubmissionItem;
}

type Row = AttemptItemRow &
  Omit<SubmissionItemRow, 'outcome'> & { accountId: string; stored: Result; today: Result; isMisled: boolean };

/** Selects a verdict as a `Result`. `column` is SQL, never input. */
export const resultIn = (column: string): Prisma.Sql =>
  Prisma.raw(`(select to_jsonb(v) from jsonb_to_record(${column}) as v(kind text, part text, stages jsonb))`);

/** Oldest first. Omits a submission that has nothing to gain any more, as when a worker has judged it since. */
export async function readWaiting({ database }: Unrestricted, ids: readonly string[]): Promise<Waiting[]> {
  const rows = await database.$queryRaw<Row[]>`
    select s."accountId", s.id, s.kata, s.language, ${ms('s."createdAt"')} as "atMs", s."pastedPercent",
      r.pass->>'part' as part, ${resultIn('s.verdict')} as stored, ${resultIn('r.pass')} as today,
      a.incident, ${attemptItemColumns},
      a.mode <> 'practice' and a."end" is not distinct from 'abandoned'
        and not exists (select from "Submission" where "attemptId" = a.id and outcome = 'passed') as "isMisled"
    from "Submission" s join "Regrade" r on r."submissionId" = s.id join "Attempt" a on a.id = s."attemptId"
    where s.id = any(${uuids(ids)}) and s.state = 'done' and r.pass is not null
    order by s."createdAt", s.id`;
  return rows.flatMap(({ stored, today, isMisled, ...row }) => {
    const gain = regradeGain(row, stored, today);
    if (gain === null) return [];
    const keepsAttempt = gain === 'pass' && isMisled;
    const attempt = attemptItem(keepsAttempt ? { ...row, end: 'handed-in' } : row);
    const item = submissionItem({ ...row, outcome: 'passed' }, attempt);
    const held = earnedStages(row.kata, stagesOf(today));
    const submission = gain === 'pass' ? item : { ...item, outcome: today.kind, held };
    return { accountId: row.accountId, gain, was: stored.kind, keepsAttempt, submission };
  });
}

/** All that one learner's grades in one cohort rest on. */
export interface Graded {
  cohort: { id: string; name: string };
  learner: { id: string; name: string; email: string };
  course: Course;
  enrolment: Enrolment;
  work: readonly WorkItem[];
}

export interface PointEffect
  extends Pick<Graded, 'cohort' | 'learner'>, Pick<Grade, 'assignment' | 'kata' | 'title' | 'outOf'> {
  /** The points. They are equal if an adjustment stands. */
  from: number;
  to: number;
  adjusted: boolean;
  /** What the work earns by itself. */
  earned: { from: number; to: number };
}

/** By cohort, then by name. An archived cohort's grades are final, so it is left out. */
export async function readGraded({ database }: Unrestricted, waiting: readonly Waiting[]): Promise<Graded[]> {
  const ids = [...new Set(waiting.map(({ accountId }) => accountId))];
  const learners = await database.account.findMany({
    where: { id: { in: ids } },
    select: { id: true, name: true, email: true },
    orderBy: [{ name: 'asc' }, { email: 'asc' }],
  });
  const cohorts = await database.cohort.findMany({
    where: { archivedAt: null, memberships: { some: { accountId: { in: ids }, role: 'learner' } } },
    select: { id: true, name: true },
    orderBy: [{ name: 'asc' }, { id: 'asc' }],
  });
  const graded: Graded[] = [];
  for (const cohort of cohorts) {
    const course = await readCourse(database, cohort.id);
    const reader = cohortReader(database, cohort.id);
    const enrolments = await readEnrolments(reader, course.zone, ids);
    const work = await readWork(await readVersions(reader, ids), [{ course, enrolments }]);
    for (const learner of learners) {
      const enrolment = enrolments.get(learner.id);
      const own = work.get(learner.id);
      if (enrolment && own) graded.push({ cohort, learner, course, enrolment, work: own });
    }
  }
  return graded;
}

/** It adds the verdicts to the work in memory, so it neither writes nor locks. */
export function pointEffects(graded: readonly Graded[], waiting: readonly Waiting[]): PointEffect[] {
  const byLearner = Map.groupBy(waiting, ({ accountId }) => accountId);
  const nowMs = now().getTime();
  return graded.flatMap(({ cohort, learner, course, enrolment, work }) => {
    const rejudged = new Map(byLearner.get(learner.id)?.map(({ submission }) => [submission.id, submission]));
    const newWork = [...work.filter(({ id }) => !rejudged.has(id)), ...rejudged.values()];
    const before = gradesOf(work, course, enrolment, nowMs);
    return gradesOf(newWork, course, enrolment, nowMs).flatMap((grade, index) => {
      const old = before[index]!;
      if (old.earned === grade.earned) return [];
      return {
        cohort,
        learner,
        assignment: grade.assignment,
        kata: grade.kata,
        title: grade.title,
        outOf: grade.outOf,
        from: old.points,
        to: grade.points,
        adjusted: grade.adjusted !== 'no',
        earned: { from: old.earned, to: grade.earned },
      };
    });
  });
}

type Transaction = Prisma.TransactionClient;

/**
 * Standing, grades, repetition and dashboards are all computed from verdicts and submission times, so replacing the
 * verdict is enough. Counts what it replaced. Each learner and kata has its own transaction, so locks are brief, and a
 * grade changes at once with its entry in the log.
 */
export async function applyVerdicts(regrade: Unrestricted, ids: readonly string[]): Promise<Record<Gain, number>> {
  const applied: Waiting[] = [];
  const all = await readWaiting(regrade, ids);
  const groups = Map.groupBy(all, ({ accountId, submission }) => `${accountId} ${submission.kata}`);
  const apply = async (own: readonly Waiting[]): Promise<void> => {
    const graded = await readGraded(regrade, own);
    const replaced = await regrade.database.$transaction((transaction) =>
      givingWay(transaction, () => applyOwn(transaction, own, graded)),
    );
    applied.push(...replaced);
  };
  const busy = (await eachWhenFree([...groups.values()], apply, minuteMs)).flat();
  if (busy.length > 0)
    throw new OperatorError(
      `another process kept ${counted(busy.length, 'submission')} locked. All other verdicts are stored; run this command again for the rest.`,
    );
  return countGains(applied);
}

async function applyOwn(transaction: Transaction, own: readonly Waiting[], graded: readonly Graded[]) {
  const ids = own.map(({ submission }) => submission.id);
  const passing = own.filter(({ gain }) => gain === 'pass').map(({ submission }) => submission.attempt.id);
  // The log needs these two locks anyway. Archiving and erasure start with them, so we do too.
  const open = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Cohort" where id = any(${uuids(graded.map(({ cohort }) => cohort.id))}) and "closedAt" is null
    order by id for key share`;
  await transaction.$executeRaw`select from "Account" where id = ${own[0]!.accountId}::uuid for key share`;
  // If the learner is giving up right now, either we see that they have, or they see the pass and are refused.
  await transaction.$executeRaw`select from "Attempt" where id = any(${uuids(passing)}) order by id for update`;
  // A worker may be about to requeue one.
  await transaction.$executeRaw`select from "Submission" where id = any(${uuids(ids)}) order by id for no key update`;

  const waiting = await readWaiting(unrestricted(transaction, 'regrade'), ids);
  for (const one of waiting) {
    if (one.gain === 'stages') await keepDiscussedExecutions(transaction, one.submission.id);
    await replaceVerdict(transaction, one.submission.id);
    if (one.gain === 'pass') await notePass(transaction, one);
  }
  const stillOpen = graded.filter(({ cohort }) => open.some(({ id }) => id === cohort.id));
  await logPoints(transaction, pointEffects(stillOpen, waiting));
  return waiting;
}

/**
 * A conversation names a rule and a step, which would be another event in today's counterexample. A verdict that has
 * one therefore takes only today's stages.
 */
async function keepDiscussedExecutions(transaction: Transaction, id: string): Promise<void> {
  await transaction.$executeRaw`
    update "Regrade" r set pass = jsonb_set(s.verdict, '{stages}', r.pass->'stages') from "Submission" s
    where s.id = ${id}::uuid and r."submissionId" = s.id
      and exists (select from "Conversation" where "submissionId" = s.id and execution is not null)`;
}

/** `Regrade` keeps the first real verdict, which the learner acted on. Writing that row also tells the site's caches. */
async function replaceVerdict(transaction: Transaction, id: string): Promise<void> {
  await transaction.$executeRaw`
    update "Regrade" r set "addedAt" = now(),
      "earlierVerdict" = case when r."earlierVerdict"->>'kind' <> 'internal-error' then r."earlierVerdict" else s.verdict end
    from "Submission" s where s.id = ${id}::uuid and r."submissionId" = s.id`;
  await transaction.$executeRaw`
    update "Submission" s set verdict = r.pass, "schedulesExplored" = (r.pass->>'schedules')::int,
      -- Only a worker can fall back on an attempt's earlier drafts, so it must see the last one once more.
      "rejudgeAt" = case when "fallbackAt" is not null and s.outcome = 'internal-error' and r.pass->>'kind' <> 'passed'
        then now() end
    from "Regrade" r where s.id = ${id}::uuid and r."submissionId" = s.id`;
  await transaction.$executeRaw`update "Regrade" set pass = null where "submissionId" = ${id}::uuid`;
  await compareStored(unrestricted(transaction, 'regrade'), id);
  await tell(transaction, { kind: 'submission', id });
}

async function notePass(transaction: Transaction, { accountId, was, keepsAttempt, submission }: Waiting) {
  const { id, kata, attempt } = submission;
  if (keepsAttempt) {
    await transaction.attempt.update({ where: { id: attempt.id }, data: { end: 'handed_in' } });
    await transaction.regrade.update({ where: { submissionId: id }, data: { earlierEnd: 'abandoned' } });
  }
  const detail = { kata, submission: id, outcome: was };
  await keepChange(transaction, { kind: 'pass-added', detail, by: null, about: accountId });
}

const logPoints = (transaction: Transaction, effects: readonly PointEffect[]): Promise<void> =>
  keepChanges(
    transaction,
    effects.map(({ cohort, learner, kata, title, earned, adjusted, to }) => ({
      kind: 'points-regraded',
      detail: { kata, title, ...earned, adjusted: adjusted ? to : null },
      by: null,
      cohort: cohort.id,
      about: learner.id,
    })),
  );
