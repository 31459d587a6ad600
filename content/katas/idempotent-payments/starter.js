/** @import { Environment, FailureMode } from './idempotent-payments' */
/** @import { Request, Response } from './idempotent-payments' */

/**
 * Handles one POST /payments. Under 30 lines; helper functions can be any
 * length.
 * @param {Request} request
 * @param {Environment} environment
 * @returns {Promise<Response>}
 */
export async function handlePayment(request, environment) {
  const { store, charges, hash, now, sleep } = environment;
  const key = request.headers['idempotency-key'];

  return { status: 503, body: { error: 'not written yet' } };
}

/**
 * The idempotency store's table: the key, the body's hash, the status, the
 * response, the creation time.
 */
export const schema = `

`;

/**
 * What happens when things go wrong, for at least four different faults. The
 * judge tests every row against your handler.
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
