/** One request to a site's API, repeated through a short outage. */
import type { z } from 'zod';
import { apiRoot, errorSchema } from '#contract/api/errors.ts';
import { UsageError } from '../grade/exit-code.ts';
import { shown } from '../grade/paint.ts';

export interface Site {
  origin: string;
  token: string;
  clock: { nowMs(): number; pause(ms: number): Promise<unknown> };
  warn(line: string): void;
  /** What the user should do if the site stays away. */
  ifAway: string;
  /** Set if the command can do without an answer, and so should not wait through an outage. */
  isOptional?: boolean;
  /** `askSite` sets it at the first answer. */
  hasAnswered?: true;
}

/** One of the API's errors. */
export class SiteRefusal extends UsageError {
  readonly error: z.infer<typeof errorSchema>['error'];

  constructor(status: number, error: SiteRefusal['error']) {
    super(shown(`${error.message} (${status} ${error.code})`));
    this.error = error;
  }
}

const timeoutMs = 90_000;
const retryMs = 2000;
/** A restarting site holds a request for up to 20 seconds. */
const answerWithinMs = 30_000;
/** Far more than the judge lets a verdict hold. */
const answerBytesMax = 32 * 2 ** 20;

type Reply = { kind: 'answered'; response: Response; body: unknown } | { kind: 'away'; why: string };

/**
 * POSTs `body` if there is one, so it must be safe to repeat. Throws a `UsageError` if the site refuses or the address
 * is wrong, and another error if the site stays away.
 */
export async function askSite<Answer>(site: Site, path: string, schema: z.ZodType<Answer>, body?: object) {
  const { origin, clock } = site;
  const endMs = clock.nowMs() + timeoutMs;
  for (let tries = 1; ; tries++) {
    const reply = await send(site, path, body);
    if (reply.kind === 'answered') {
      site.hasAnswered = true;
      return answerIn(reply, schema, origin);
    }
    const away = `${origin} is not answering (${reply.why}).`;
    if (site.isOptional) throw new Error(away);
    if (clock.nowMs() >= endMs) throw new Error(`${away} ${site.ifAway}`);
    if (tries === 1) site.warn(`${away} Trying again for ${timeoutMs / 1000} s …`);
    await clock.pause(retryMs);
  }
}

async function send({ origin, token, hasAnswered }: Site, path: string, sent?: object): Promise<Reply> {
  try {
    const response = await fetch(origin + apiRoot + path, {
      ...(sent && { method: 'POST', body: JSON.stringify(sent) }),
      headers: { Authorization: `Bearer ${token}`, ...(sent && { 'Content-Type': 'application/json' }) },
      // The token and the code go only to the address that the user gave.
      redirect: 'manual',
      signal: AbortSignal.timeout(answerWithinMs),
    });
    const body = await readJson(response);
    // A limit on reading passes within a minute, but one on submitting may last a day.
    const passes = response.status >= 500 || (response.status === 429 && !sent);
    return passes ? { kind: 'away', why: `status ${response.status}` } : { kind: 'answered', response, body };
  } catch (error) {
    const { code, message } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    const why = typeof code === 'string' ? code : message;
    // Waiting mends neither a mistyped name nor a certificate. After an answer, both are known to be right.
    if (!hasAnswered && /ENOTFOUND|CERT|SSL|SIGNATURE|bad port/.test(why))
      throw new UsageError(`Cannot reach ${origin} (${why}). Check QUORUM_DOJO_URL.`);
    return { kind: 'away', why };
  }
}

/** Undefined if the body is too long or not JSON. Rejects if the connection breaks. */
async function readJson({ body }: Response): Promise<unknown> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body ?? []) {
    if ((bytes += chunk.length) > answerBytesMax) return undefined;
    chunks.push(chunk);
  }
  try {
    return JSON.parse(Buffer.concat(chunks).toString());
  } catch {
    return undefined;
  }
}

function answerIn<Answer>({ response, body }: Reply & { kind: 'answered' }, schema: z.ZodType<Answer>, origin: string) {
  const { ok, status, headers } = response;
  const answer = ok ? schema.safeParse(body).data : undefined;
  if (answer !== undefined) return answer;
  const refusal = errorSchema.safeParse(body).data?.error;
  if (refusal) throw new SiteRefusal(status, refusal);
  const target = headers.get('location');
  throw new UsageError(
    target === null
      ? `Cannot read the answer from ${origin} (status ${status}). Check QUORUM_DOJO_URL, and use the site’s release of this command.`
      : `${origin} redirects to ${shown(target)}, and the token was not sent there. Check QUORUM_DOJO_URL.`,
  );
}
