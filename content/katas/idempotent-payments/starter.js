/** @import { Environment, FailureMode } from './idempotent-payments' */
/** @import { Request, Response } from './idempotent-payments' */

/** How long a key lives. */
const ttlMs = 24 * 60 * 60 * 1000;

/**
 * Handles one POST /payments, in under 30 lines.
 * @param {Request} request
 * @param {Environment} environment
 * @returns {Promise<Response>}
 */
export async function handlePayment(request, environment) {
  const { store, charges, hash, now, sleep } = environment;
  const key = request.headers['idempotency-key'];

  return refusal(503, 'not written yet');
}

/**
 * @param {number} status
 * @param {string} error
 * @returns {Response}
 */
function refusal(status, error) {
  return { status, body: { error } };
}

/**
 * A request's body, under the names that `charges.create` takes.
 * @param {Request['body']} body
 */
function chargeOf({ amount, currency, card_token }) {
  return { amount, currency, cardToken: card_token };
}

/**
 * The code of a failed call, such as 'CARD_DECLINED'.
 * @param {unknown} error
 */
function codeOf(error) {
  return /** @type {{ code?: string }} */ (error).code;
}

/**
 * A CREATE TABLE statement with the columns key, request_hash, status,
 * response and created_at.
 */
export const schema = `

`;

/**
 * What your handler does under at least four different faults.
 * @type {FailureMode[]}
 */
export const failureModes = [
  // {
  //   fault: 'response-lost-to-client',
  //   response: null,
  //   retryResponse: 201,
  //   charges: 1,
  //   because: '…',
  // },
];
