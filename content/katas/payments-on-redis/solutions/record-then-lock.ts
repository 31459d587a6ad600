// Records the body first, and then takes a lock. The record keeps other bodies out, but only the lock is a claim.
import type { Environment, Request, Response } from './payments-on-redis';

const dayMs = 86_400_000;
const lockMs = 120_000;

interface Entry {
  fingerprint: string;
  response?: Response;
}

export async function handlePayment(request: Request, environment: Environment): Promise<Response> {
  const key = request.headers['idempotency-key'];
  if (!key) return refusal(400, 'Idempotency-Key is missing');
  const { redis, hash, uuid } = environment;
  const fingerprint = hash(request.body);
  const lock = `lock:${key}`;
  const token = uuid();
  const unlock = () => redis.delex(lock, { IFEQ: token }).catch(() => {});
  try {
    const known = await record(environment, key, fingerprint);
    if (known) return known;
    const holder = await redis.set(lock, token, { NX: true, GET: true, PX: lockMs });
    // A real client may resend the write, which then finds its own token.
    if (holder !== null && holder !== token) return refusal(409, 'The payment is in progress');
    // The lock's last holder may have finished since the first look.
    const response = (await record(environment, key, fingerprint)) ?? (await pay(environment, key, request));
    await unlock();
    return response;
  } catch {
    await unlock();
    return refusal(503, 'Redis is unavailable');
  }
}

/** Binds the key to this body, unless it is bound already. Returns the answer if the entry decides it. */
async function record({ redis }: Environment, key: string, fingerprint: string): Promise<Response | undefined> {
  const found = await redis.set(`entry:${key}`, JSON.stringify({ fingerprint }), { NX: true, GET: true, PX: dayMs });
  if (found === null) return undefined;
  const entry = JSON.parse(found) as Entry;
  return entry.fingerprint === fingerprint ? entry.response : refusal(422, 'The key was used with another body');
}

/** After a transient failure the entry stays as it is, so unlocking is enough to let a retry through. */
async function pay(environment: Environment, key: string, request: Request): Promise<Response> {
  const { redis, hash } = environment;
  const fingerprint = hash(request.body);
  const response = await charge(environment, key, request);
  const pending = JSON.stringify({ fingerprint });
  const completed = JSON.stringify({ fingerprint, response });
  if (isFinal(response)) await redis.set(`entry:${key}`, completed, { IFEQ: pending, KEEPTTL: true }).catch(() => {});
  else if (response.status === 422) await redis.delex(`entry:${key}`, { IFEQ: pending }).catch(() => {});
  return response;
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
