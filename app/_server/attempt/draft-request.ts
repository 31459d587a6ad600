/** A save as HTTP has it: what a draft is answered, from 200 to 503. */
import { z } from 'zod';
import type { DraftAnswer } from '../../../contract/draft.ts';
import type { Actor } from '../account/actor.ts';
import { boundedBody } from '../bounded-body.ts';
import { isSameOrigin } from '../same-origin.ts';
import { saveDraft } from './drafts.ts';
import type { DraftTarget } from './drafts.ts';
import type { SaveOutcome } from './save-outcome.ts';

/** JSON may take six bytes to say one, and a draft holds source and prose. */
const bodyLimitBytes = 4 * 1024 * 1024;

/** Instead of an attempt's id where there is none yet: `{ kata, … }` opens one for practice. */
const practice = 'practice';
const kataSchema = z.object({ kata: z.string().max(100) });

const statuses = {
  malformed: 400,
  unknown: 404,
  'not-open': 404,
  hidden: 403,
  'too-large': 413,
  'too-often': 429,
  'over-quota': 429,
} as const;

function answer(status: number, body: DraftAnswer, headers: Record<string, string> = {}): Response {
  // Without a length Next compresses even the hundred bytes that answer a save.
  const length = String(Buffer.byteLength(JSON.stringify(body)));
  return Response.json(body, {
    status,
    headers: { 'Cache-Control': 'no-store', 'Content-Length': length, ...headers },
  });
}

const refused = (status: number, message: string, headers?: Record<string, string>): Response =>
  answer(status, { kind: 'refused', message }, headers);

/** PUT /api/drafts/[attempt]: saves the draft in the body, a `DraftSave`. Every answer is a `DraftAnswer`. */
export async function answerDraftSave(
  who: () => Promise<Actor | null>,
  attempt: string,
  request: Request,
): Promise<Response> {
  return answerSave(who, request, async (actor, given) => {
    const target = targetOf(attempt, given);
    if (target === null) return { kind: 'refused', because: 'unknown', message: 'Attempt not found.' };
    return saveDraft(actor, target, given);
  });
}

/** What every save is asked, whatever its draft is of. `save` is given the body, which may be anything. */
export async function answerSave(
  who: () => Promise<Actor | null>,
  request: Request,
  save: (actor: Actor, given: unknown) => Promise<SaveOutcome>,
): Promise<Response> {
  if (!isSameOrigin(request)) return refused(403, 'Drafts can only be saved from this site.');
  if (!request.headers.get('content-type')?.startsWith('application/json'))
    return refused(415, 'Drafts must be sent as JSON.');
  try {
    const actor = await who();
    if (actor === null) return refused(401, 'You’re signed out. Sign in from another tab, then continue here.');
    const body = await boundedBody(request, bodyLimitBytes);
    if (body === null) return refused(413, 'This draft is too large to save. It’s kept only in this browser.');
    return answerOf(await save(actor, parseJson(body)));
  } catch (error) {
    // Ours, whatever it is; a transaction that failed has saved nothing. The page keeps the draft and comes again.
    console.error(`drafts: ${error instanceof Error ? error.message : String(error)}`);
    return refused(503, 'Couldn’t save the draft. Retrying automatically.', {
      'Retry-After': '2',
    });
  }
}

function parseJson(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}

function targetOf(attempt: string, given: unknown): DraftTarget | null {
  if (attempt === practice) return kataSchema.safeParse(given).data ?? null;
  return z.uuid().safeParse(attempt).success ? { attempt: attempt.toLowerCase() } : null;
}

function answerOf(outcome: SaveOutcome): Response {
  switch (outcome.kind) {
    case 'saved':
      return answer(200, outcome);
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
