/** The routes under /api/drafts. PUT saves a draft, and GET reads one for an editor that opens or follows another. */
import { z } from 'zod';
import { standaloneTextSchema, type DraftAnswer, type StandaloneText } from '#contract/attempt/draft.ts';
import type { NewestDraft } from '#contract/attempt/newest-draft.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { languageSchema } from '#contract/language/languages.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { byteLength } from '#contract/text/codec.ts';
import { inTime } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { isUuid } from '#domain/uuid.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { attemptLock } from '#domain/work/attempt/open.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { keepingBrowserRun } from '#domain/work/attempt/spare-drafts.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import { selectAttemptNews } from '#domain/work/summary/attempt-news.ts';
import { database } from '#server/database.ts';
import { waitingFor } from '#server/lock-waiters.ts';
import { asViewer } from '#server/readers.ts';
import { missing } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { json, plain, turnAway } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { callerOf, closedByExam, isActor } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { selectSessionNews } from '../attempt/events.ts';
import { seatRefusal } from '../attempt/policy.ts';
import { selectStandaloneDraft } from '../writing/standalone-texts.ts';
import { holdSave, releaseSaves } from './held-saves.ts';
import { countWriters, paceMs } from './pace.ts';
import { quickSave } from './quick-save.ts';
import { refused, saveDraft, type DraftTarget, type RefusedSave, type SaveOutcome } from './save.ts';

/** `explanation` and a kata's slug, or another kind and the id of a writing or review. */
export interface StandaloneAddress {
  kind: string;
  of: string;
}

/** `attempt` is an id, or `practice` if there is no attempt yet: the body then names the kata. */
export type DraftAddress = { attempt: string } | StandaloneAddress;

const statuses = {
  malformed: 400,
  unknown: 404,
  'not-open': 404,
  locked: 403,
  hidden: 403,
  'too-large': 413,
  'too-often': 429,
  'over-quota': 429,
} as const;

const noteWriter = countWriters();

const answer: (status: number, body: DraftAnswer, headers?: Record<string, string>) => Response = json;

const refuse = (status: number, message: string, headers?: Record<string, string>): Response =>
  answer(status, { kind: 'refused', message }, headers);

/**
 * Saves the request's body at `address`. Never rejects: every answer is a `DraftAnswer`, and our own failures are 503.
 */
export async function answerDraftSave(
  session: Session | null,
  address: DraftAddress,
  request: HotRequest,
): Promise<Response> {
  if (!isSameOrigin(request)) return refuse(403, 'Work can only be saved from this site.');
  if (!request.headers.get('content-type')?.startsWith('application/json'))
    return refuse(415, 'Work must be sent as JSON.');
  try {
    const outcome = session && (await save(session, address, parseJson(await request.text())));
    if (session === null || outcome === null)
      return refuse(401, 'You’re signed out. Sign in from another tab, then continue here.');
    return answerWithOutcome(outcome, session);
  } catch (error) {
    // Any error here is our fault, and a repeated save counts once. The page keeps the draft and retries.
    console.error(`drafts: ${error instanceof Error ? error.message : String(error)}`);
    return refuse(503, 'Couldn’t save your work. Retrying automatically.', {
      'Retry-After': '2',
    });
  }
}

/** Null if the session has ended. */
async function save(session: Session, address: DraftAddress, given: unknown): Promise<SaveOutcome | null> {
  // Read the clock before the first statement: a deadline judges a save by its arrival.
  const savedAt = now();
  const target = parseTarget(address, given);
  try {
    const outcome = await write(session, target, given, savedAt);
    if ('attempt' in target && outcome?.kind === 'saved' && inTime(outcome, savedAt))
      releaseSaves(target.attempt, savedAt);
    return outcome;
  } catch (error) {
    if ('attempt' in target) holdSave({ session, attempt: target.attempt, given, savedAt });
    throw error;
  }
}

/** Tries the one-statement save first, then the save under a lock. */
async function write(
  session: Session,
  target: DraftTarget | RefusedSave,
  given: unknown,
  savedAt: Date,
): Promise<SaveOutcome | null> {
  const quick = 'attempt' in target ? await quickSave(session, target.attempt, given, savedAt) : null;
  if (quick !== null) return quick;
  const actor = await callerOf(session, 'seated');
  if (!isActor(actor)) return actor && refused('locked', actor.message);
  return 'because' in target ? target : saveDraft(actor, target, given, savedAt);
}

function parseJson(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}

function answerWithOutcome(outcome: SaveOutcome, { accountId }: Session): Response {
  switch (outcome.kind) {
    case 'saved': {
      const { deadlineAt, ...saved } = outcome;
      const at = now();
      return answer(200, { ...saved, nextSaveMs: paceMs(noteWriter(accountId, at.getTime()), deadlineAt, at) });
    }
    case 'diverged':
      return answer(409, outcome);
    case 'ended':
      return answer(410, outcome);
    case 'refused': {
      const { because, message } = outcome;
      return refuse(statuses[because], message, because === 'too-often' ? { 'Retry-After': '10' } : {});
    }
  }
}

const kataSchema = z.object({ kata: z.string().max(100) });

/** Null if the address is malformed. Each kind keeps only the one field that it needs. */
const parseStandaloneText = ({ kind, of }: StandaloneAddress): StandaloneText | null =>
  standaloneTextSchema.safeParse({ kind, kata: of, writing: of.toLowerCase(), review: of.toLowerCase() }).data ?? null;

/** The draft that a save is meant for. Checks only the address's form: the table finds out whether the draft exists. */
function parseTarget(address: DraftAddress, body: unknown): DraftTarget | RefusedSave {
  if (!('attempt' in address)) {
    const standalone = parseStandaloneText(address);
    return standalone === null ? refused('unknown', 'Text not found.') : { standalone };
  }
  const { attempt } = address;
  const unknown = refused('unknown', missing.attempt);
  if (attempt === 'practice') return kataSchema.safeParse(body).data ?? unknown;
  return isUuid(attempt) ? { attempt: attempt.toLowerCase() } : unknown;
}

/**
 * Answers with an attempt's newest draft, or with `?revision=N`. 401 if signed out; 404 if the actor may not see it
 * now, or it was merged into a later revision. With `?brief`, an attempt without a draft has empty `work`.
 */
export async function answerDraftText(
  session: Session | null,
  attempt: string,
  request: HotRequest,
): Promise<Response> {
  const query = new URL(request.url).searchParams;
  const untouched = session && query.has('brief') && (await selectUntouched(session, attempt));
  if (untouched) return json(200, untouched);
  const actor = await callerOf(session, 'seated');
  if (!isActor(actor)) return turnAway(actor);
  if (actor.seat && actor.seat.attempt !== attempt.toLowerCase()) return turnAway(closedByExam);
  const revision = query.get('revision');
  const answer =
    revision === null
      ? await selectNewest(actor, attempt)
      : await selectOptionalDraft(asViewer(actor), attempt, Number(revision));
  if (answer === null) return plain(404, 'Not found.');
  return json(200, answer);
}

/** One statement, because a whole class opens its first editor at once. Null if there is a draft, or nothing to see. */
async function selectUntouched(session: Session, id: string): Promise<NewestDraft | null> {
  const found = await selectSessionNews(session, id);
  if (found === null || found.news.draft !== null) return null;
  return { draft: null, work: { language: null, sources: {}, prose: null }, attempt: found.news };
}

async function selectNewest(actor: Actor, id: string): Promise<NewestDraft | null> {
  const detail = await selectOptionalAttempt(asViewer(actor), id);
  const found = detail && (await selectAttemptNews(asViewer(actor), detail.id));
  return detail && found && { draft: detail.draft, work: detail.work, attempt: found.news };
}

/**
 * Answers with a standalone draft. 401 if signed out; 410 once the text was submitted; 404 if the actor has none that
 * they may see now.
 */
export async function answerStandaloneDraft(session: Session | null, address: StandaloneAddress): Promise<Response> {
  const actor = await callerOf(session);
  if (!isActor(actor)) return turnAway(actor);
  const text = parseStandaloneText(address);
  const found = text === null ? ({ kind: 'nothing' } as const) : await selectStandaloneDraft(actor, text);
  switch (found.kind) {
    case 'saved':
      return json(200, found.draft);
    case 'ended':
      return plain(410, 'This text can no longer be edited.');
    case 'nothing':
      return plain(404, 'Not found.');
  }
}

const runSchema = z.object({
  language: languageSchema,
  source: z.string().refine((source) => byteLength(source) <= sourceLimitBytes),
});

/**
 * Answers PUT /api/drafts/:attempt/run with the code of a run that played in the learner's browser, because the attempt's
 * end may fall back on it. An attempt without a running clock keeps nothing.
 */
export async function answerLastRun(session: Session | null, id: string, request: HotRequest): Promise<Response> {
  const createdAt = now();
  if (!isSameOrigin(request)) return plain(403, 'Code can only be sent from this site.');
  const actor = await callerOf(session, 'seated');
  if (!isActor(actor)) return turnAway(actor);
  if (actor.seat && actor.seat.attempt !== id.toLowerCase()) return turnAway(closedByExam);
  if ((await limits.browserRuns.take(actor.id)).kind === 'exceeded')
    return plain(429, 'Too many runs. Try again in a minute.');
  const attempt = await selectOwnAttempt(asViewer(actor), id);
  if (attempt === null) return plain(404, missing.attempt);
  const refusal = seatRefusal(actor, attempt);
  if (refusal !== null) return plain(403, refusal.message);
  const run = runSchema.safeParse(await request.json().catch(() => undefined)).data;
  if (run === undefined) return plain(400, `Send a language, and a source of at most ${sourceLimitBytes / 1024} KiB.`);
  await waitingFor(attemptLock(actor.id, id), () => database().$send(keepingBrowserRun(id, { ...run, createdAt })));
  return json(200, {});
}
