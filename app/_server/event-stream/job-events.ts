/** The event stream of a job: a submission or a run. */
import { z } from 'zod';
import { judgingKinds } from '../../../contract/queue.ts';
import type { JudgingJob } from '../../../contract/queue.ts';
import type { RunState, SubmissionState } from '../../../contract/progress.ts';
import { currentActor, watchSession } from '../account/session.ts';
import { listHidings } from '../attempt/hiding.ts';
import { type Hiding, maySeeOldWork } from '../attempt/policy.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { signInFirst } from '../refusal.ts';
import { maySee } from '../submission/policy.ts';
import { shownState } from '../submission/shown-state.ts';
import { runState } from '../submission/state.ts';
import { eventStream } from './event-stream.ts';
import { lastEventId, plain } from './stream-request.ts';
import { siteNews } from './site-news.ts';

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
export async function jobEvents(kind: JudgingJob['kind'], id: string, request: Request): Promise<Response> {
  const actor = await currentActor();
  if (actor === null) return plain(401, signInFirst);
  const sessionHolds = await watchSession();
  /** Also null if a from-memory attempt hides the job, even one that begins while the stream is open. */
  const read = async (id: string): Promise<Found<SubmissionState | RunState> | null> => {
    const hidings = await listHidings(actor);
    const found = await readers[kind](id, hidings);
    if (found === null) return null;
    // A run is not a record, so it is never shared.
    const shared = kind === 'submission' && (await seesWorkOf(actor, found.accountId));
    if (maySee(actor, found, { shared }).kind === 'denied') return null;
    return maySeeOldWork(hidings, found.work).kind === 'allowed' ? found : null;
  };
  const known = z.uuid().safeParse(id).success ? id.toLowerCase() : null;
  if (known === null || (await read(known)) === null) return plain(404, 'Not found.');
  return eventStream<SubmissionState | RunState>({
    account: actor.id,
    // Check the session on every read: the stream must stop if the account is removed or signed out everywhere.
    read: async () => ((await sessionHolds()) ? ((await read(known))?.state ?? null) : null),
    isDone: (state) => state.kind === 'done',
    concern(piece, state) {
      if (piece === null || piece.id === known) return 'now';
      // A queued job's place may change when any job is sent, started or finished.
      return judgingKinds.some((one) => one === piece.kind) && state?.kind === 'queued' ? 'soon' : 'no';
    },
    soonMs: (state) => placeIntervalMs(state?.kind === 'queued' ? state.ahead : 0),
    subscribe: (listener) => siteNews().subscribe(listener),
    signal: request.signal,
    lastEventId: lastEventId(request),
  });
}
