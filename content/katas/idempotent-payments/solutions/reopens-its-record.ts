// Keeps a failure that passes in its record, still in progress, and the next request reopens it; everything has a type of its own.
import type { Charge, Environment, FailureMode, IdempotencyRecord, Request, Response } from './idempotent-payments';

declare const brand: unique symbol;
type Branded<Base, Name extends string> = Base & { readonly [brand]: Name };
type Instant = Branded<number, 'Instant'>;
type Fingerprint = Branded<string, 'Fingerprint'>;
type DownstreamKey = Branded<string, 'DownstreamKey'>;

type Outcome =
  | { readonly kind: 'paid'; readonly charge: Charge }
  | { readonly kind: 'declined' }
  | { readonly kind: 'unavailable' }
  | { readonly kind: 'unknown' };
type OutcomeKind = Outcome['kind'];

type Claim =
  | { readonly held: true; readonly since: Instant; readonly bornAt: Instant }
  | { readonly held: false; readonly response: Response };

interface Sealed {
  readonly fingerprint: Fingerprint;
  readonly bornAt: Instant;
}

const LIFETIME = 86_400_000 as const;
const ABANDONED_AFTER = 120_000 as const;
const FINAL: Readonly<Record<OutcomeKind, boolean>> = {
  paid: true,
  declined: true,
  unavailable: false,
  unknown: false,
};

const clock = (environment: Environment): Instant => environment.now() as Instant;
const fingerprintOf = (request: Request, environment: Environment): Fingerprint =>
  environment.hash(request.body) as Fingerprint;
const seal = ({ fingerprint, bornAt }: Sealed): string => `${bornAt}/${fingerprint}`;
const unseal = (text: string): Sealed => {
  const [bornAt, fingerprint] = text.split('/') as [string, Fingerprint];
  return { fingerprint, bornAt: Number(bornAt) as Instant };
};
const refusal = <Status extends 400 | 409 | 422 | 503>(status: Status, detail: string): Response => ({
  status,
  body: { detail },
});
const refused = (response: Response): Claim => ({ held: false, response });

async function claim(key: string, fingerprint: Fingerprint, environment: Environment): Promise<Claim> {
  const since = clock(environment);
  const requestHash = seal({ fingerprint, bornAt: since });
  const fresh: IdempotencyRecord = { requestHash, status: 'in_progress', response: null, createdAt: since };
  if (await environment.store.insert(key, fresh, { ttlMs: LIFETIME })) return { held: true, since, bornAt: since };
  const record = await environment.store.get(key);
  return record === null ? claim(key, fingerprint, environment) : reopen(key, fingerprint, record, since, environment);
}

async function reopen(
  key: string,
  fingerprint: Fingerprint,
  record: IdempotencyRecord,
  askedAt: Instant,
  environment: Environment,
): Promise<Claim> {
  const busy = refusal(409, 'A request with this key is being processed.');
  const sealed = unseal(record.requestHash);
  if (sealed.fingerprint !== fingerprint) return refused(refusal(422, 'This key belongs to another request.'));
  if (record.status === 'completed') return refused(record.response ?? busy);
  const since = clock(environment);
  const free = record.response !== null || askedAt - record.createdAt > ABANDONED_AFTER;
  const expiring = since - sealed.bornAt > LIFETIME - 2 * ABANDONED_AFTER;
  if (!free || expiring) return refused(record.response ?? busy);
  const won = await environment.store.update(
    key,
    { createdAt: since, response: null },
    { createdAt: record.createdAt },
  );
  return won ? { held: true, since, bornAt: sealed.bornAt } : refused(busy);
}

async function charge({ body }: Request, idempotencyKey: DownstreamKey, { charges }: Environment): Promise<Outcome> {
  try {
    const order = { amount: body.amount, currency: body.currency, cardToken: body.card_token, idempotencyKey };
    return { kind: 'paid', charge: await charges.create(order) };
  } catch (error: unknown) {
    const code = (error as { readonly code?: unknown } | null)?.code;
    return { kind: code === 'CARD_DECLINED' ? 'declined' : code === 'CHARGE_UNAVAILABLE' ? 'unavailable' : 'unknown' };
  }
}

function toResponse(outcome: Outcome): Response {
  switch (outcome.kind) {
    case 'paid':
      return { status: 201, body: { id: outcome.charge.id, charge: { ...outcome.charge } } };
    case 'declined':
      return { status: 402, body: { detail: 'The card was declined.' } };
    case 'unavailable':
      return { status: 503, body: { detail: 'The processor is unavailable. Try again.' } };
    case 'unknown':
      return { status: 504, body: { detail: 'The outcome is unknown. Try again with the same key.' } };
    default:
      return outcome satisfies never;
  }
}

export async function handlePayment(request: Request, environment: Environment): Promise<Response> {
  const key = request.headers['idempotency-key'];
  if (key === undefined || key.length === 0) return refusal(400, 'The header Idempotency-Key is missing.');
  const claimed = await claim(key, fingerprintOf(request, environment), environment).catch(() =>
    refused(refusal(503, 'The store is unavailable.')),
  );
  if (!claimed.held) return claimed.response;
  const downstreamKey = environment.hash({ key, bornAt: claimed.bornAt }) as DownstreamKey;
  const outcome = await charge(request, downstreamKey, environment);
  const response = toResponse(outcome);
  const changes: Partial<IdempotencyRecord> = FINAL[outcome.kind] ? { status: 'completed', response } : { response };
  await environment.store.update(key, changes, { createdAt: claimed.since }).catch(() => false);
  return response;
}

export const schema: string = /* sql */ `
CREATE TABLE "IdempotencyRecord" (
  "key"          text PRIMARY KEY CHECK (length("key") BETWEEN 1 AND 255),
  "request_hash" text NOT NULL,
  "status"       text NOT NULL,
  "response"     jsonb,
  "created_at"   double precision NOT NULL
);
`;

export const failureModes: FailureMode[] = [
  {
    fault: 'charge-timed-out-but-applied',
    response: 504,
    retryResponse: 201,
    charges: 1,
    because: 'The retry uses the same downstream key and gets the first charge.',
  },
  {
    fault: 'charge-unavailable',
    response: 503,
    retryResponse: 201,
    charges: 1,
    because: 'The key is open again, and nothing had moved.',
  },
  {
    fault: 'charge-declined',
    response: 402,
    retryResponse: 402,
    charges: 0,
    because: 'A refusal completes the record.',
  },
  {
    fault: 'store-unavailable-on-first-call',
    response: 503,
    retryResponse: 201,
    charges: 1,
    because: 'No claim, no charge.',
  },
  {
    fault: 'key-reused-with-another-body',
    response: 201,
    retryResponse: 422,
    charges: 1,
    because: 'The fingerprint does not match.',
  },
];
