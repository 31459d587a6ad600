/** What the waiting page first shows. */
import type { Waiting } from '#contract/exam/presence.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import type { Seat } from '#server/requests/session/actor.ts';
import { noticeOf } from '../announcement/heard-cohorts.ts';

/** `cohort` is the cohort's name. A check constraint gives every sitting a cohort and a deadline. */
export async function selectWait({ attempt: id }: Seat): Promise<{ cohort: string; waiting: Waiting }> {
  const { deadlineAt, examCohort } = await database().attempt.findUniqueOrThrow({
    where: { id },
    select: { deadlineAt: true, examCohort: { select: { name: true, notice: true, noticeAt: true } } },
  });
  const notice = noticeOf(examCohort!);
  return {
    cohort: examCohort!.name,
    waiting: { kind: 'waiting', serverNow: now().getTime(), deadlineAt: deadlineAt!.getTime(), notice },
  };
}
