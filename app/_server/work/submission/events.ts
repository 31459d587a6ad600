/** A job's event stream, which brings its place in the queue, its progress and its result back to the page. */
import { jobKinds, type Job } from '#contract/job/queue.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { isUuid } from '#domain/uuid.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { readPlaceInLine } from '#domain/work/queue/line.ts';
import { selectJobState, type JobState } from '#domain/work/submission/state.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerWithStream, type Streamed } from '#server/requests/event-stream/answer-with-stream.ts';
import { answerNothing } from '#server/requests/request/answers.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';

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
    const viewer = asViewer({ id: session.accountId });
    const state = await selectJobState(viewer, job, {
      session,
      selectPerson: () => actorOf(session),
      placeSince: since,
    });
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
