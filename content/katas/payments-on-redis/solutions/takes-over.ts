// Repeats an uncertain claim, takes over an abandoned one by compare-and-set, and releases after a transient failure.
import type { Environment, Request, Response } from './payments-on-redis';

const dayMs = 86_400_000;
const abandonedAfterMs = 120_000;

interface Entry {
  fingerprint: string;
  owner: string;
  claimedAt: number;
  response?: Response;
}

/** The value that this request wrote, or its answer if it may not charge. */
type Outcome = { claim: string } | { answer: Response };

export async function handlePayment(request: Request, environment: Environment): Promise<Response> {
  const key = request.headers['idempotency-key'];
  if (!key) return refusal(400, 'Idempotency-Key is missing');
  const owner = environment.uuid();
  const attempt = () => claimKey(environment, key, environment.hash(request.body), owner);
  const outcome = await attempt()
    .catch(attempt)
    .catch(() => ({ answer: refusal(503, 'Redis is unavailable') }));
  if ('answer' in outcome) return outcome.answer;

  const response = await charge(environment, key, request);
  await settle(environment, key, outcome.claim, response).catch(() => {});
  return response;
}

/** Safe to repeat: a second attempt recognises the first one's claim by its owner. */
async function claimKey(
  { redis, now }: Environment,
  key: string,
  fingerprint: string,
  owner: string,
): Promise<Outcome> {
  const claim = JSON.stringify({ fingerprint, owner, claimedAt: now() });
  const found = await redis.set(key, claim, { NX: true, GET: true, PX: dayMs });
  if (found === null) return { claim };

  const entry = JSON.parse(found) as Entry;
  if (entry.owner === owner) return { claim: found };
  if (entry.fingerprint !== fingerprint) return { answer: refusal(422, 'The key was used with another body') };
  if (entry.response) return { answer: entry.response };

  const abandoned = now() - entry.claimedAt > abandonedAfterMs;
  const takeover = JSON.stringify({ ...entry, owner, claimedAt: now() });
  const replaced = abandoned && (await redis.set(key, takeover, { IFEQ: found, KEEPTTL: true, GET: true }));
  // A real client may resend the write, which then finds its own value.
  if (replaced === found || replaced === takeover) return { claim: takeover };
  return { answer: refusal(409, 'The payment is in progress') };
}

/** Stores a final answer or releases the key, unless the claim has been lost. */
async function settle({ redis }: Environment, key: string, claim: string, response: Response): Promise<void> {
  const completed = JSON.stringify({ ...(JSON.parse(claim) as Entry), response });
  if (isFinal(response)) await redis.set(key, completed, { IFEQ: claim, KEEPTTL: true });
  else await redis.delex(key, { IFEQ: claim });
}

const statuses: Record<string, number> = { CARD_DECLINED: 402, KEY_REUSED: 422, CHARGE_TIMEOUT: 504 };

async function charge({ charges }: Environment, key: string, { body }: Request): Promise<Response> {
  const { amount, currency, card_token: cardToken } = body;
  try {
    const { id } = await charges.create({ amount, currency, cardToken, idempotencyKey: key });
    return { status: 201, body: { id } };
  } catch (error) {
    const { code } = error as { code: string };
    return refusal(statuses[code] ?? 503, code);
  }
}

const refusal = (status: number, error: string): Response => ({ status, body: { error } });
const isFinal = ({ status }: Response): boolean => status === 201 || status === 402;
