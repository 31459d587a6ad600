/** PUT /api/drafts/…: checks the request, saves the draft and picks the HTTP status. */
import type { DraftAnswer } from '#contract/attempt/draft.ts';
import { now } from '#domain/clock.ts';
import { actorOf } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';
import { isSameOrigin } from '../request/same-origin.ts';
import { targetOf, type DraftAddress } from './address.ts';
import { countWriters, paceMs } from './pace.ts';
import { quickSave } from './quick-save.ts';
import { saveDraft } from './save.ts';
import type { SaveOutcome } from './store.ts';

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

const answer = (status: number, body: DraftAnswer, headers: Record<string, string> = {}): Response =>
  Response.json(body, { status, headers: { 'Cache-Control': 'no-store', ...headers } });

const refused = (status: number, message: string, headers?: Record<string, string>): Response =>
  answer(status, { kind: 'refused', message }, headers);

/**
 * Saves the request's body at `address`. Never rejects: every answer is a `DraftAnswer`, and our own failures are 503.
 */
export async function answerDraftSave(
  session: Session | null,
  address: DraftAddress,
  request: Request,
): Promise<Response> {
  if (!isSameOrigin(request)) return refused(403, 'Drafts can only be saved from this site.');
  if (!request.headers.get('content-type')?.startsWith('application/json'))
    return refused(415, 'Drafts must be sent as JSON.');
  try {
    const outcome = session && (await save(session, address, parseJson(await request.text())));
    if (session === null || outcome === null)
      return refused(401, 'You’re signed out. Sign in from another tab, then continue here.');
    return answerOf(outcome, session);
  } catch (error) {
    // Any error here is our fault, and a repeated save counts once. The page keeps the draft and retries.
    console.error(`drafts: ${error instanceof Error ? error.message : String(error)}`);
    return refused(503, 'Couldn’t save the draft. Retrying automatically.', {
      'Retry-After': '2',
    });
  }
}

/** Null if the session has ended. */
async function save(session: Session, address: DraftAddress, given: unknown): Promise<SaveOutcome | null> {
  // Read the clock before the first statement: a deadline judges a save by its arrival.
  const savedAt = now();
  const target = targetOf(address, given);
  const quick = 'attempt' in target ? await quickSave(session, target.attempt, given, savedAt) : null;
  if (quick !== null) return quick;
  const actor = await actorOf(session);
  return actor && ('because' in target ? target : saveDraft(actor, target, given, savedAt));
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
      return refused(statuses[because], message, because === 'too-often' ? { 'Retry-After': '10' } : {});
    }
  }
}
