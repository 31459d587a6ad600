/** A job as its event stream reads it. For its owner, one statement checks the session and what is hidden. */
import type { RunState, SubmissionState } from '#contract/job/progress.ts';
import type { Job } from '#contract/job/queue.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { actorOf, sessionHolds } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';
import { hasJoined } from '../announcement/audience.ts';
import { withInstructorNotes } from '../announcement/instructor-notes.ts';
import { maySeeOldWork, type Hiding } from '../attempt/policy.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { shownState, type ShownRow } from './shown-state.ts';
import { runState, type RunRow } from './state.ts';

export type JobState = SubmissionState | RunState;

type Row = { accountId: string; createdAt: Date; hidingAttempt: string | null; hiddenSince: Date | null } & (
  | ({ kind: 'submission'; attemptId: string; hasJoined: boolean } & ShownRow)
  | ({ kind: 'run' } & RunRow)
);

const tables = {
  submission: Prisma.sql`
    select 'submission' as kind, id, "accountId", kata, "createdAt", state::text,
      "attemptId", language::text, "schedulesExplored", "schedulesPlanned", verdict,
      ${hasJoined(Prisma.sql`"Submission"."accountId"`)} as "hasJoined"
    from "Submission"`,
  run: Prisma.sql`select 'run' as kind, id, "accountId", kata, "createdAt", state::text, report from "Run"`,
};

/**
 * Null if there is no such job, the session has ended, or its owner may not see the job now. A place in the queue is
 * no older than `placeSince` (line.ts).
 */
export async function selectJobState(
  session: Session,
  { kind, id }: Job,
  placeSince: number,
): Promise<JobState | null> {
  const [row] = await database().$queryRaw<Row[]>`
    select job.*, hiding.id as "hidingAttempt", hiding."startedAt" as "hiddenSince"
    from (${tables[kind]}) as job
      left join "Attempt" as hiding on hiding."accountId" = ${session.accountId}::uuid and hiding.kata = job.kata
        and hiding.mode = 'from-memory' and hiding."endedAt" is null
    where job.id = ${id}::uuid and ${sessionHolds(session)}`;
  if (row === undefined || !(row.accountId === session.accountId || (await isShared(session, row)))) return null;
  const { kata, createdAt, hidingAttempt, hiddenSince } = row;
  const hidings: Hiding[] = hidingAttempt && hiddenSince ? [{ kata, attempt: hidingAttempt, since: hiddenSince }] : [];
  const work = row.kind === 'run' ? { kata, createdAt } : { kata, attempt: row.attemptId };
  if (maySeeOldWork(hidings, work).kind === 'denied') return null;
  if (row.kind === 'run') return runState(row, placeSince);
  const state = await shownState(row, hidings, placeSince);
  return row.hasJoined && row.accountId === session.accountId ? withInstructorNotes(state, row) : state;
}

async function isShared(session: Session, { kind, accountId }: Row): Promise<boolean> {
  // A run is not a record, so it is never shared.
  const actor = kind === 'submission' ? await actorOf(session) : null;
  return actor !== null && seesWorkOf(actor, accountId);
}
