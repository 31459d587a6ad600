/** The routes under /api/drafts. PUT saves a draft, and GET reads one for an editor that opens or follows another. */
import { z } from 'zod';
import { standaloneTextSchema, type DraftAnswer, type StandaloneText, type Draft } from '#contract/attempt/draft.ts';
import type { NewestDraft } from '#contract/attempt/newest-draft.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { inTime } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { isUuid } from '#domain/uuid.ts';
import { missing } from '#server/refusal.ts';
import { json, plain, turnAway } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { callerOf, closedByExam, isActor } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import type { DraftDetail } from '../attempt/detail.ts';
import { selectAttemptNews, selectSessionNews } from '../attempt/events.ts';
import { selectOptionalAttempt } from '../attempt/queries.ts';
import { selectStandaloneDraft } from '../writing/standalone-drafts.ts';
import { holdSave, releaseSaves } from './held-saves.ts';
import { countWriters, paceMs } from './pace.ts';
import { selectOptionalDraft } from './queries.ts';
import { quickSave } from './quick-save.ts';
import { saveDraft, type DraftTarget } from './save.ts';
import { refused, type SaveOutcome, type RefusedSave } from './table.ts';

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
    return answerOf(outcome, session);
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
  const target = targetOf(address, given);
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

function answerOf(outcome: SaveOutcome, { accountId }: Session): Response {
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
const standaloneTextOf = ({ kind, of }: StandaloneAddress): StandaloneText | null =>
  standaloneTextSchema.safeParse({ kind, kata: of, writing: of.toLowerCase(), review: of.toLowerCase() }).data ?? null;

/** The draft that a save is meant for. Checks only the address's form: the table finds out whether the draft exists. */
function targetOf(address: DraftAddress, body: unknown): DraftTarget | RefusedSave {
  if (!('attempt' in address)) {
    const standalone = standaloneTextOf(address);
    return standalone === null ? refused('unknown', 'Text not found.') : { standalone };
  }
  const { attempt } = address;
  const unknown = refused('unknown', missing.attempt);
  if (attempt === 'practice') return kataSchema.safeParse(body).data ?? unknown;
  return isUuid(attempt) ? { attempt: attempt.toLowerCase() } : unknown;
}

const revisionSchema = z.coerce.number().int().positive();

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
    revision === null ? await selectNewest(actor, attempt) : await selectRevision(actor, attempt, revision);
  if (answer === null) return plain(404, 'Not found.');
  return json(200, answer);
}

const withTimeInMs = (draft: DraftDetail): Draft => ({ ...draft, savedAt: draft.savedAt.getTime() });

async function selectRevision(actor: Actor, attempt: string, given: string): Promise<Draft | null> {
  const revision = revisionSchema.safeParse(given);
  const draft = revision.success ? await selectOptionalDraft(actor, attempt, revision.data) : null;
  return draft && withTimeInMs(draft);
}

/** One statement, because a whole class opens its first editor at once. Null if there is a draft, or nothing to see. */
async function selectUntouched(session: Session, id: string): Promise<NewestDraft | null> {
  const found = isUuid(id) ? await selectSessionNews(session, id.toLowerCase()) : null;
  if (found === null || found.news.draft !== null) return null;
  return { draft: null, work: { language: null, sources: {}, prose: null }, attempt: found.news };
}

async function selectNewest(actor: Actor, id: string): Promise<NewestDraft | null> {
  const detail = await selectOptionalAttempt(actor, id);
  const attempt = detail && (await selectAttemptNews(actor, detail.id));
  if (detail === null || attempt === null) return null;
  return { draft: detail.draft && withTimeInMs(detail.draft), work: detail.work, attempt };
}

/**
 * Answers with a standalone draft. 401 if signed out; 410 once the text was submitted; 404 if the actor has none that
 * they may see now.
 */
export async function answerStandaloneDraft(session: Session | null, address: StandaloneAddress): Promise<Response> {
  const actor = await callerOf(session);
  if (!isActor(actor)) return turnAway(actor);
  const text = standaloneTextOf(address);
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
