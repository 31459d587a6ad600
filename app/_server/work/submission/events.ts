/** A job's event stream, which brings its place in the queue, its progress and its result back to the page. */
import type { RunState, SubmissionState } from '#contract/job/progress.ts';
import { jobKinds, type Job } from '#contract/job/queue.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { isUuid } from '#domain/uuid.ts';
import { maySeeOldWork } from '#domain/work/access/hiding.ts';
import { hidingColumn, listHidings, type HidingRow } from '#domain/work/access/read-hidings.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import type { WorkOwner } from '#domain/work/access/sharing.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { readPlaceInLine } from '#domain/work/queue/line.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerWithStream, type Streamed } from '#server/requests/event-stream/answer-with-stream.ts';
import { answerNothing } from '#server/requests/request/answers.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { hasJoined } from '../announcement/audience.ts';
import { withInstructorNotes } from '../announcement/instructor-notes.ts';
import { shownState, shownRunState, withoutChanges, type ShownRow, type RunRow } from './state.ts';

/** Waiting pages all learn their places on the second, so that they share one read of the queue. */
const tickMs = 1000;
/** Just under the stream's heartbeat, so that a moving queue never puts off the check of who may watch. */
const checkMs = 13_000;

/** The wait for the next place. Far back in a long queue it is longer, because each message costs a little. */
const placeDelayMs = (ahead = 0): number => (ahead < 20 ? 1 : 3) * tickMs - (Date.now() % tickMs);

/**
 * Answers GET /api/submissions/:id/events and /api/runs/:id/events. 401 if signed out; 404 if the actor may see no such
 * job.
 */
export async function jobEvents(
  session: Session | null,
  kind: Job['kind'],
  id: string,
  request: HotRequest,
): Promise<Response> {
  if (session === null || !isUuid(id)) return answerNothing(session);
  return answerWithStream(session, request, watching(session, { kind, id: id.toLowerCase() }));
}

/** Places and progress reach the page without a read of its job. A result always passes every check first. */
function watching(session: Session, job: Job): Streamed<JobState> {
  /** When the job was last read, unless it may have changed since. */
  let checkedAt: number | null = null;
  let isQueued = false;
  /** When the queue last changed, and whether that is why the next read happens. */
  let movedAt = performance.now();
  let hasMoved = false;

  async function readState(): Promise<JobState | null> {
    const at = performance.now();
    const onlyPlace = hasMoved && isQueued && checkedAt !== null && at - checkedAt < checkMs;
    // A budget that renews also changes the order, without any news.
    const since = Math.max(movedAt, at - checkMs);
    hasMoved = false;
    if (onlyPlace) return readPlaceInLine(unrestricted(database(), 'queue'), job.id, since);
    checkedAt = at;
    isQueued = false;
    const state = await selectJobState(session, job, since);
    isQueued = state?.kind === 'queued';
    return state;
  }

  return {
    read: readState,
    isDone: (state) => state.kind === 'done',
    amend({ id, progress }, state) {
      if (id !== job.id || progress === undefined) return undefined;
      checkedAt = null;
      // The last read may have seen a later note than this one.
      const isLate = state.kind === 'running' && state.schedules > progress.schedules;
      return isLate ? state : { kind: 'running', ...progress };
    },
    concern(piece, state) {
      if (piece === null || piece.id === job.id) {
        checkedAt = null;
        movedAt = performance.now();
        return 'now';
      }
      // A job that is sent or finished may change a queued job's place. One that starts still counts as ahead.
      const movesQueue = piece.progress === undefined && jobKinds.some((kind) => kind === piece.kind);
      if (!movesQueue || (state !== null && state.kind !== 'queued')) return 'no';
      hasMoved = true;
      movedAt = performance.now();
      return 'soon';
    },
    soonMs: (state) => placeDelayMs(state?.kind === 'queued' ? state.ahead : 0),
  };
}

type JobState = SubmissionState | RunState;

type Row = { accountId: string; createdAt: Date } & HidingRow &
  (({ kind: 'submission'; hasJoined: boolean } & ShownRow) | ({ kind: 'run' } & RunRow));

const tables = {
  submission: Prisma.sql`
    select 'submission' as kind, id, "accountId", kata, "createdAt", state::text,
      "attemptId", language::text, "schedulesExplored", "schedulesPlanned", verdict, comparison,
      ${hasJoined(Prisma.sql`"Submission"."accountId"`)} as "hasJoined"
    from "Submission"`,
  run: Prisma.sql`select 'run' as kind, id, "accountId", kata, "createdAt", state::text, report from "Run"`,
};

/**
 * Null if there is no such job, the session has ended, or its owner may not see the job now. For the job's owner, one
 * statement checks all that. A place in the queue is no older than `placeSince` (line.ts).
 */
async function selectJobState(session: Session, { kind, id }: Job, placeSince: number): Promise<JobState | null> {
  const viewer = asViewer({ id: session.accountId });
  const [row] = await database().$queryRaw<Row[]>`
    select job.*, ${hidingColumn(viewer)} from (${tables[kind]}) as job
    where job.id = ${id}::uuid and ${sessionHolds(session, Prisma.sql`exam.kata = job.kata`)}`;
  if (row === undefined) return null;
  const isOwn = row.accountId === session.accountId;
  const learner = isOwn ? null : await selectLearner(session, row);
  if (!isOwn && learner === null) return null;
  const { kata, createdAt } = row;
  const hidings = await listHidings(viewer, row);
  const work = row.kind === 'run' ? { kata, createdAt } : { kata, attempt: row.attemptId };
  if (maySeeOldWork(hidings, work).kind === 'denied') return null;
  if (row.kind === 'run') return shownRunState(row, hidings, placeSince);
  const state = await shownState(viewer, row, hidings, placeSince);
  if (learner?.left) return withoutChanges(state);
  return row.hasJoined && isOwn ? withInstructorNotes(state, row) : state;
}

async function selectLearner(session: Session, row: Row): Promise<WorkOwner | null> {
  // A run never counts, so it is never shared.
  if (row.kind === 'run') return null;
  const actor = await actorOf(session);
  const visibility = actor && (await visibilityOfSubmission(asViewer(actor), row.id));
  return visibility?.kind === 'shown' ? visibility.learner : null;
}
