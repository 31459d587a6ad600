/** The event stream of a job: a submission or a run. */
import { z } from 'zod';
import { judgingKinds } from '../../../contract/queue.ts';
import type { JudgingJob } from '../../../contract/queue.ts';
import type { RunState, SubmissionState } from '../../../contract/progress.ts';
import { actorOf } from '../account/actor.ts';
import type { Session } from '../account/session-token.ts';
import { listHidings } from '../attempt/hiding.ts';
import { type Hiding, maySeeOldWork } from '../attempt/policy.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { maySee } from '../submission/policy.ts';
import { shownState } from '../submission/shown-state.ts';
import { runState } from '../submission/state.ts';
import { answerNothing, answerWithStream } from './answer-with-stream.ts';

type Hideable = Parameters<typeof maySeeOldWork>[1];
type Found<State> = { accountId: string; work: Hideable; state: State };

const readers = {
  async submission(id: string, hidings: readonly Hiding[]): Promise<Found<SubmissionState> | null> {
    const row = await database().submission.findUnique({ where: { id } });
    if (row === null) return null;
    const { accountId, kata, attemptId: attempt } = row;
    return { accountId, work: { kata, attempt }, state: await shownState(row, hidings) };
  },
  async run(id: string): Promise<Found<RunState> | null> {
    const row = await database().run.findUnique({ where: { id } });
    if (row === null) return null;
    const { accountId, kata, createdAt } = row;
    return { accountId, work: { kata, createdAt }, state: await runState(database(), row) };
  },
};

/**
 * How often a waiting page learns its place in the queue. Each read sorts the whole queue, so if every page read once a
 * second, a long queue would slow the site just when it is busiest. A job's start or end is always sent at once.
 */
const placeIntervalMs = (ahead: number): number => Math.max(1000, ahead * 250);

/**
 * Answers GET /api/submissions/:id/events and /api/runs/:id/events. 401 if signed out; 404 if the actor may see no such
 * job.
 */
export async function jobEvents(
  session: Session | null,
  kind: JudgingJob['kind'],
  id: string,
  request: Request,
): Promise<Response> {
  /** Also null if a from-memory attempt hides the job, even one that begins while the stream is open. */
  const read = async (id: string): Promise<Found<SubmissionState | RunState> | null> => {
    // The stream must stop if the account is removed or signed out everywhere.
    const actor = await actorOf(session);
    if (actor === null) return null;
    const hidings = await listHidings(actor);
    const found = await readers[kind](id, hidings);
    if (found === null) return null;
    // A run is not a record, so it is never shared.
    const shared = kind === 'submission' && (await seesWorkOf(actor, found.accountId));
    if (maySee(actor, found, { shared }).kind === 'denied') return null;
    return maySeeOldWork(hidings, found.work).kind === 'allowed' ? found : null;
  };
  const known = z.uuid().safeParse(id).success ? id.toLowerCase() : null;
  if (session === null || known === null) return answerNothing(session);
  return answerWithStream<SubmissionState | RunState>(session, request, {
    read: async () => (await read(known))?.state ?? null,
    isDone: (state) => state.kind === 'done',
    concern(piece, state) {
      if (piece === null || piece.id === known) return 'now';
      // A queued job's place may change when any job is sent, started or finished.
      return judgingKinds.some((one) => one === piece.kind) && state?.kind === 'queued' ? 'soon' : 'no';
    },
    soonMs: (state) => placeIntervalMs(state?.kind === 'queued' ? state.ahead : 0),
  });
}
