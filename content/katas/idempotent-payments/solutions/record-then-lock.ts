// Records the body first, and then inserts a lock. The record keeps other bodies out, but only the lock is a claim.
import type { Environment, FailureMode, IdempotencyRecord, Request, Response } from './idempotent-payments';

const dayMs = 86_400_000;
const lockMs = 120_000;

export async function handlePayment(request: Request, environment: Environment): Promise<Response> {
  const { store, hash, now } = environment;
  const key = request.headers['idempotency-key'];
  if (!key) return refusal(400, 'Idempotency-Key is missing');
  const requestHash = hash(request.body);
  const pending = (): IdempotencyRecord => ({ requestHash, status: 'in_progress', response: null, createdAt: now() });
  const look = async () => answerFrom(await store.get(`record:${key}`), requestHash);
  try {
    const known = (await store.insert(`record:${key}`, pending(), { ttlMs: dayMs })) ? null : await look();
    if (known) return known;
    const lock = pending();
    if (!(await store.insert(`lock:${key}`, lock, { ttlMs: lockMs }))) return refusal(409, 'In progress');
    try {
      // The lock's last holder may have finished since the first look.
      return (await look()) ?? (await pay(environment, key, request));
    } finally {
      await store.delete(`lock:${key}`).catch(() => {});
    }
  } catch {
    return refusal(503, 'The store is unavailable');
  }
}

function answerFrom(record: IdempotencyRecord | null, requestHash: string): Response | null {
  if (!record) return refusal(409, 'Try again');
  return record.requestHash === requestHash ? record.response : refusal(422, 'The key was used with another body');
}

/** After a transient failure the record stays as it is, so unlocking is enough to let a retry through. */
async function pay(environment: Environment, key: string, request: Request): Promise<Response> {
  const { store } = environment;
  const response = await charge(environment, key, request);
  if (isFinal(response)) await store.update(`record:${key}`, { status: 'completed', response }).catch(() => {});
  else if (response.status === 422) await store.delete(`record:${key}`).catch(() => {});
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

export const schema = `
  CREATE TABLE payment_records (
    name         text PRIMARY KEY,
    request_hash text NOT NULL,
    status       text NOT NULL,
    response     jsonb,
    created_at   timestamptz NOT NULL
  );
`;

export const failureModes: FailureMode[] = [
  { fault: 'charge-declined', response: 402, retryResponse: 402, charges: 0, because: 'The record holds the decline.' },
  { fault: 'charge-unavailable', response: 503, retryResponse: 201, charges: 1, because: 'The lock is free again.' },
  { fault: 'crash-after-charge', response: null, retryResponse: 409, charges: 1, because: 'The lock has not expired.' },
  { fault: 'key-reused-with-another-body', response: 201, retryResponse: 422, charges: 1, because: 'Hashes differ.' },
];
