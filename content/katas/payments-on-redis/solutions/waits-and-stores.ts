// A duplicate waits for the first answer, a transient failure is stored, and a read resolves an uncertain claim.
import type { Environment, Request, Response } from './payments-on-redis';

const dayMs = 86_400_000;
const patienceMs = 3_000;

interface Entry {
  fingerprint: string;
  response?: Response;
}

export async function handlePayment(request: Request, environment: Environment): Promise<Response> {
  const key = request.headers['idempotency-key'];
  if (!key) return refusal(400, 'Idempotency-Key is missing');
  const { redis, hash, uuid } = environment;
  const fingerprint = hash(request.body);
  const claim = JSON.stringify({ fingerprint, owner: uuid() });
  try {
    if (!(await claimKey(environment, key, claim))) return await awaitAnswer(environment, key, fingerprint);
  } catch {
    return refusal(503, 'Redis is unavailable');
  }

  const response = await charge(environment, key, request);
  const completed = JSON.stringify({ fingerprint, response });
  // A 422 means that a failover lost another body's entry, and that body's client will be back.
  if (response.status === 422) await redis.delex(key, { IFEQ: claim }).catch(() => {});
  else await redis.set(key, completed, { IFEQ: claim, KEEPTTL: true }).catch(() => {});
  return response;
}

/** Whether this request holds the key. A failed write never arrives later, so one read tells what became of it. */
async function claimKey({ redis }: Environment, key: string, claim: string): Promise<boolean> {
  try {
    // A real client may resend the write, which then finds its own claim.
    return [null, claim].includes(await redis.set(key, claim, { NX: true, GET: true, PX: dayMs }));
  } catch (error) {
    if ((await redis.get(key)) === claim) return true;
    throw error;
  }
}

async function awaitAnswer({ redis, now, sleep }: Environment, key: string, fingerprint: string): Promise<Response> {
  const deadline = now() + patienceMs;
  for (let pauseMs = 250; ; pauseMs *= 4) {
    const found = await redis.get(key);
    if (found === null) return refusal(409, 'The key has just become free: try again');
    const entry = JSON.parse(found) as Entry;
    if (entry.fingerprint !== fingerprint) return refusal(422, 'The key was used with another body');
    if (entry.response) return entry.response;
    if (now() >= deadline) return refusal(409, 'The payment is in progress');
    await sleep(pauseMs);
  }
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
