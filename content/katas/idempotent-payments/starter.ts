import type {
  Environment,
  FailureMode,
  Request,
  Response,
} from './idempotent-payments';

/** How long a key lives. */
const ttlMs = 24 * 60 * 60 * 1000;

/** Handles one POST /payments, in under 30 lines. */
export async function handlePayment(
  request: Request,
  environment: Environment,
): Promise<Response> {
  const { store, charges, hash, now, sleep } = environment;
  const key = request.headers['idempotency-key'];

  return refusal(503, 'not written yet');
}

function refusal(status: number, error: string): Response {
  return { status, body: { error } };
}

/** A request's body, under the names that `charges.create` takes. */
function chargeOf({ amount, currency, card_token }: Request['body']) {
  return { amount, currency, cardToken: card_token };
}

/** The code of a failed call, such as 'CARD_DECLINED'. */
function codeOf(error: unknown) {
  return (error as { code?: string }).code;
}

/**
 * A CREATE TABLE statement with the columns key, request_hash, status,
 * response and created_at.
 */
export const schema = `

`;

/** What your handler does under at least four different faults. */
export const failureModes: FailureMode[] = [
  // {
  //   fault: 'response-lost-to-client',
  //   response: null,
  //   retryResponse: 201,
  //   charges: 1,
  //   because: '…',
  // },
];
