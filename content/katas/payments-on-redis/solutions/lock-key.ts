// Two keys: an entry keeps the body and the answer for a day, and a lock that expires by itself decides who may charge.
import type { Environment, Request, Response } from './payments-on-redis';

const dayMs = 86_400_000;
const lockMs = 120_000;

interface Entry {
  fingerprint: string;
  response?: Response;
}

// Both names have a prefix, so no client's key can name another key's lock.
const entryOf = (key: string): string => `entry:${key}`;
const lockOf = (key: string): string => `lock:${key}`;

export async function handlePayment(request: Request, environment: Environment): Promise<Response> {
  const key = request.headers['idempotency-key'];
  if (!key) return refusal(400, 'Idempotency-Key is missing');
  try {
    // A replay takes no lock, so two replays never refuse each other.
    const known = answerFrom(await environment.redis.get(entryOf(key)), environment.hash(request.body));
    return known ?? (await withLock(environment, lockOf(key), () => pay(environment, key, request)));
  } catch {
    return refusal(503, 'Redis is unavailable');
  }
}

async function withLock({ redis, uuid }: Environment, lock: string, work: () => Promise<Response>): Promise<Response> {
  const token = uuid();
  try {
    const holder = await redis.set(lock, token, { NX: true, GET: true, PX: lockMs });
    // A real client may resend the write, which then finds its own token.
    const locked = holder === null || holder === token;
    return locked ? await work() : refusal(409, 'The payment is in progress');
  } finally {
    await redis.delex(lock, { IFEQ: token }).catch(() => {});
  }
}

/** Runs under the lock, so an entry without an answer is abandoned, and this request may finish it. */
async function pay(environment: Environment, key: string, request: Request): Promise<Response> {
  const { redis, hash, uuid } = environment;
  const fingerprint = hash(request.body);
  const fresh = JSON.stringify({ fingerprint, creator: uuid() });
  const remove = (value: string) => redis.delex(entryOf(key), { IFEQ: value }).catch(() => {});
  const found = await redis.set(entryOf(key), fresh, { NX: true, GET: true, PX: dayMs }).catch(async (error) => {
    await remove(fresh);
    throw error;
  });
  // The lock's last holder may have finished since the first read.
  const known = answerFrom(found, fingerprint);
  if (known) return known;

  const pending = found ?? fresh;
  const response = await charge(environment, key, request);
  const completed = JSON.stringify({ fingerprint, response });
  if (isFinal(response)) await redis.set(entryOf(key), completed, { IFEQ: pending, KEEPTTL: true }).catch(() => {});
  else await remove(pending);
  return response;
}

function answerFrom(value: string | null, fingerprint: string): Response | undefined {
  if (value === null) return undefined;
  const entry = JSON.parse(value) as Entry;
  return entry.fingerprint === fingerprint ? entry.response : refusal(422, 'The key was used with another body');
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
