/**
 * Recomputes running clocks after an exam has got more minutes or a later close, or a learner more extra time, so that a
 * correction treats everybody alike, whenever they started. No clock gets shorter.
 */
import { randomUUID } from 'node:crypto';
import { findAssignment, type Assignment, type Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { examDeadlineMs } from '#content/course/exam-deadline.ts';
import { examOf } from '#content/course/exam.ts';
import { extraMinutesOf, type ExtraTime } from '#contract/teaching/extra-time.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { tellAll } from '#domain/queue.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { readEnrolments } from '../access/enrolments.ts';
import { cohortReader } from '../access/reader.ts';

export interface CourseChange {
  cohort: string;
  before: Course;
  after: Course;
  /** The learners' enrolments before it, because it may change their other dates. */
  former: ReadonlyMap<string, Enrolment>;
}

const include = {
  grants: true,
  account: { select: { memberships: { where: { role: 'learner', leftAt: null, cohort: { archivedAt: null } } } } },
} as const satisfies Prisma.AttemptInclude;

type Sitting = Prisma.AttemptGetPayload<{ include: typeof include }>;

/** Extra time is a grant that is dated at the start. */
const extraIn = ({ grants, startedAt }: Pick<Sitting, 'grants' | 'startedAt'>) =>
  grants.find(({ grantedAt }) => grantedAt.getTime() === startedAt.getTime());

/** What decides a learner's clock. */
interface Rules {
  assignment: Assignment;
  learner: Enrolment;
}

interface Correction {
  from: Rules;
  to: Rules;
}

/** Says what it did, if anything. Call it under the cohort's lock. */
export async function extendClocks(
  transaction: Prisma.TransactionClient,
  change: CourseChange,
  by: string,
): Promise<string> {
  const corrections = await readCorrections(transaction, change);
  if (corrections.size === 0) return '';
  // The lock keeps out grants and the deadline's worker. A later statement then sees what they have written.
  const locked = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Attempt" where id = any(${uuids([...corrections.keys()])}) and "endedAt" is null
    order by id for no key update`;
  if (locked.length === 0) return '';
  const sittings = await transaction.attempt.findMany({ where: { id: { in: locked.map(({ id }) => id) } }, include });
  const reopened = await transaction.$queryRaw<{ id: string }[]>`
    select detail->>'attempt' as id from "Change" where "cohortId" = ${change.cohort}::uuid and kind = 'exam-reopened'`;
  const reopenedIds = new Set(reopened.map(({ id }) => id));
  // A resit may ask another kata than the exam's.
  const limits = new Map<string, number>();
  for (const kata of new Set(sittings.map((one) => one.kata)))
    limits.set(kata, (await readKata(transaction, { kata }))!.limitMinutes);
  const clocks = sittings.map((one) =>
    correctedClock(one, corrections.get(one.id)!, reopenedIds.has(one.id), limits.get(one.kata)!),
  );

  await transaction.$executeRaw`
    with clock as (
      select * from json_to_recordset(${JSON.stringify(clocks)}::json) as given(id uuid, "limitSeconds" int,
        "deadlineAt" timestamptz, "standardDeadlineAt" timestamptz, "leewayMs" int, "grantId" uuid, "extraMinutes" int)
    ), extra as (
      insert into "Grant" (id, "attemptId", minutes, "grantedById", "grantedAt")
      select "grantId", id, "extraMinutes", ${by}::uuid, "startedAt" from clock join "Attempt" using (id)
      where "extraMinutes" > 0
      on conflict (id) do update set minutes = excluded.minutes
    )
    update "Attempt" set "limitSeconds" = clock."limitSeconds", "deadlineAt" = clock."deadlineAt",
      "standardDeadlineAt" = clock."standardDeadlineAt", "leewayMs" = clock."leewayMs"
    from clock where clock.id = "Attempt".id`;
  await tellAll(
    transaction,
    clocks.map(({ id }) => ({ kind: 'attempt', id })),
  );
  const moved = clocks.filter(({ isMoved }) => isMoved).length;
  const cut = clocks.filter(({ isCut }) => isCut).length;
  const sentences = [
    moved > 0 && `${counted(moved, 'running clock was', 'running clocks were')} extended.`,
    cut > 0 && `The close still cuts ${counted(cut, 'learner')} short. Move it later, or use More time in the room.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/** By attempt, for the running sittings whose learner now has more minutes or a later close. */
async function readCorrections(
  transaction: Prisma.TransactionClient,
  { cohort, before, after, former }: CourseChange,
): Promise<Map<string, Correction>> {
  const corrections = new Map<string, Correction>();
  const writing = [...former.keys()].filter((id) => former.get(id)!.sittings.some(({ endedMs }) => endedMs === null));
  if (writing.length === 0) return corrections;
  for (const [id, learner] of await readEnrolments(cohortReader(transaction, cohort), after.zone, writing)) {
    const sitting = learner.sittings.find(({ endedMs }) => endedMs === null);
    const [old, assignment] = [before, after].map((course) => sitting && findAssignment(course, sitting.assignment));
    if (!sitting || !old?.supervised || !assignment?.supervised) continue;
    const from = { assignment: old, learner: former.get(id)! };
    const was = examOf(old, from.learner, 0);
    const is = examOf(assignment, learner, 0);
    if (is.minutes > was.minutes || is.closesMs > was.closesMs)
      corrections.set(sitting.attempt, { from, to: { assignment, learner } });
  }
  return corrections;
}

/** The times that `openExam` would give the sitting today, with the minutes that were granted live. */
function correctedClock(sitting: Sitting, { from, to }: Correction, isReopened: boolean, limitMinutes: number) {
  const startMs = sitting.startedAt.getTime();
  const oldMs = sitting.deadlineAt!.getTime();
  const extra = extraIn(sitting);
  const liveMs = sitting.grants.reduce((sum, one) => sum + (one === extra ? 0 : one.minutes * minuteMs), 0);

  const under = ({ assignment, learner }: Rules) => {
    const examMinutes = Math.max(assignment.examMinutes!, sitting.limitSeconds! / 60);
    const own = examOf({ ...assignment, examMinutes }, learner, startMs);
    // The sitting keeps extra time that has since been lowered, also at its close.
    const kept = Math.max(0, (extra?.minutes ?? 0) - own.extraMinutes);
    return { ...own, extraMinutes: own.extraMinutes + kept, closesMs: own.closesMs + kept * minuteMs };
  };
  const exam = under(to);
  const { minutes, extraMinutes } = exam;
  // A reopening writes no grant, so what it gave is the distance from the usual end.
  const givenMs = isReopened ? Math.max(liveMs, oldMs - examDeadlineMs(under(from), startMs)) : liveMs;
  const deadlineMs = Math.max(oldMs, examDeadlineMs(exam, startMs) + givenMs);
  const leewayMs = Math.max(0, Math.min(exam.closesMs + liveMs - deadlineMs, deadlineMs - startMs));

  // The kata's own limit or a reopening may have stopped the standard's clock before the exam's, and it stays stopped.
  const standardMs = sitting.standardDeadlineAt!.getTime();
  const isStopped = standardMs < (isReopened ? oldMs : Math.min(oldMs, now().getTime()));
  const usualMs = isStopped ? standardMs : startMs + usualMinutes(sitting, limitMinutes) * minuteMs + liveMs;
  return {
    id: sitting.id,
    limitSeconds: minutes * 60,
    deadlineAt: new Date(deadlineMs),
    standardDeadlineAt: new Date(Math.max(standardMs, Math.min(usualMs, deadlineMs))),
    leewayMs: sitting.leewayMs === null ? null : leewayMs,
    grantId: extra?.id ?? randomUUID(),
    extraMinutes,
    isMoved: deadlineMs > oldMs,
    isCut: deadlineMs < startMs + (minutes + extraMinutes) * minuteMs,
  };
}

/** How long an ordinary attempt would last, with the largest extra time among the learner's cohorts. */
function usualMinutes({ account }: Sitting, limitMinutes: number): number {
  const extras = account.memberships.map(({ extraPercent: percent, extraMinutes: minutes }) =>
    extraMinutesOf({ percent, minutes }, limitMinutes),
  );
  return limitMinutes + Math.max(0, ...extras);
}

/** Raises the extra time of a learner's open attempts outside exams to `extra`, unless they have as much already. */
export async function extendAttempts(
  transaction: Prisma.TransactionClient,
  accountId: string,
  extra: ExtraTime,
  by: string,
): Promise<void> {
  const locked = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Attempt" where "accountId" = ${accountId}::uuid and "endedAt" is null
      and "limitSeconds" is not null and "examCohortId" is null
    order by id for no key update`;
  for (const { id } of locked) {
    const attempt = await transaction.attempt.findUniqueOrThrow({ where: { id }, include: { grants: true } });
    const had = extraIn(attempt);
    const minutes = extraMinutesOf(extra, attempt.limitSeconds! / 60);
    if (minutes <= (had?.minutes ?? 0)) continue;
    const data = { minutes, grantedById: by, grantedAt: attempt.startedAt };
    const grants = had ? { update: { where: { id: had.id }, data } } : { create: data };
    const deadlineAt = new Date(attempt.deadlineAt!.getTime() + (minutes - (had?.minutes ?? 0)) * minuteMs);
    await transaction.attempt.update({ where: { id }, data: { deadlineAt, grants } });
    await tellAll(transaction, [{ kind: 'attempt', id }]);
  }
}
