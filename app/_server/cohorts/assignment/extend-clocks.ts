/**
 * Recomputes the running clocks of an exam that has got more minutes or a later close, so that a correction treats
 * everybody alike, whenever they started. No clock gets shorter. Checks no policy.
 */
import { randomUUID } from 'node:crypto';
import { findKata } from '#content/catalogue.ts';
import { findAssignment, type Assignment } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { examDeadlineMs, examOf } from '#content/course/exam.ts';
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import { readEnrolments } from '#domain/grade/read-enrolments.ts';
import { tellAll } from '#domain/queue.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { CourseChange } from './preview.ts';

const include = {
  grants: true,
  account: { select: { memberships: { where: { role: 'learner', leftAt: null, cohort: { archivedAt: null } } } } },
} as const satisfies Prisma.AttemptInclude;

type Sitting = Prisma.AttemptGetPayload<{ include: typeof include }>;

/** Counts the clocks that `moved`, and those that a close has `cut` short all the same. Call it under the cohort's lock. */
export async function extendClocks(
  transaction: Prisma.TransactionClient,
  { cohort, before, after }: CourseChange,
  by: string,
): Promise<{ moved: number; cut: number }> {
  const longer = after.assignments.filter((one) => isLonger(one, findAssignment(before, one.id))).map(({ id }) => id);
  if (longer.length === 0) return { moved: 0, cut: 0 };
  // The lock keeps out grants and the deadline's worker. A later statement then sees what they have written.
  const locked = await transaction.$queryRaw<{ id: string; accountId: string }[]>`
    select id, "accountId" from "Attempt"
    where "examCohortId" = ${cohort}::uuid and assignment = any(${longer}::text[])
      and sitting is not null and "endedAt" is null
    order by id for no key update`;
  if (locked.length === 0) return { moved: 0, cut: 0 };
  const sittings = await transaction.attempt.findMany({ where: { id: { in: locked.map(({ id }) => id) } }, include });
  const accounts = locked.map(({ accountId }) => accountId);
  const learners = await readEnrolments(transaction, { id: cohort, zone: after.zone }, accounts);
  const clocks = sittings.map((one) =>
    clockOf(one, findAssignment(after, one.assignment!)!, learners.get(one.accountId)!),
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
  return { moved: clocks.filter(({ isMoved }) => isMoved).length, cut: clocks.filter(({ isCut }) => isCut).length };
}

const isLonger = (exam: Assignment, old: Assignment | undefined): boolean =>
  exam.supervised &&
  old?.supervised === true &&
  (exam.examMinutes! > old.examMinutes! || exam.closesMs! > old.closesMs!);

/** The times that work/exam/open-exam.ts would give the sitting today, with the minutes that were granted live. */
function clockOf(sitting: Sitting, assignment: Assignment, learner: Enrolment) {
  const startMs = sitting.startedAt.getTime();
  const oldMs = sitting.deadlineAt!.getTime();
  // Extra time is a grant that is dated at the start.
  const extra = sitting.grants.find(({ grantedAt }) => grantedAt.getTime() === startMs);
  const liveMs = sitting.grants.reduce((sum, one) => sum + (one === extra ? 0 : one.minutes * minuteMs), 0);

  const minutes = Math.max(assignment.examMinutes!, sitting.limitSeconds! / 60);
  const exam = examOf({ ...assignment, examMinutes: minutes }, learner, startMs);
  const extraMinutes = Math.max(exam.extraMinutes, extra?.minutes ?? 0);
  const deadlineMs = Math.max(oldMs, examDeadlineMs({ ...exam, extraMinutes }, startMs) + liveMs);
  const leewayMs = Math.max(0, Math.min(exam.closesMs + liveMs - deadlineMs, deadlineMs - startMs));

  // If the standard's clock ends before the exam's, the kata's own limit or a reopening has stopped it.
  const standardMs = sitting.standardDeadlineAt!.getTime();
  const usualMs = standardMs < oldMs ? standardMs : startMs + usualMinutesOf(sitting) * minuteMs + liveMs;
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
function usualMinutesOf({ kata, account }: Sitting): number {
  const { limitMinutes } = findKata(kata)!;
  const extras = account.memberships.map(({ extraPercent: percent, extraMinutes: minutes }) =>
    extraMinutesOf({ percent, minutes }, limitMinutes),
  );
  return limitMinutes + Math.max(0, ...extras);
}
