/** `node idempotent-payments.ts SOLUTION` speaks the protocol for a JavaScript solution. */
import { setImmediate } from 'node:timers/promises';
import type * as contract from '#content/katas/idempotent-payments/api.d.ts';
import { ask, call } from './lines.ts';
import { type Common, type Handlers, serve, solution } from './serve.ts';

type Response = [status: number, body: string];
type Stored = [
  hash: string,
  status: contract.IdempotencyRecord['status'],
  createdAt: number,
  response: Response | null,
];

const { handlePayment, schema, failureModes } = solution as typeof contract;

const listed = (response: contract.Response | null) =>
  response && [response.status, JSON.stringify(response.body ?? null)];

const recordIn = ([requestHash, status, createdAt, response]: Stored): contract.IdempotencyRecord => ({
  requestHash,
  status,
  createdAt,
  response: response && { status: response[0], body: JSON.parse(response[1]) as unknown },
});

function open(common: Common): Handlers {
  const pending: PromiseWithResolvers<unknown>[] = [];
  const later = <Result>(name: string, ...values: unknown[]): Promise<Result> => {
    call(name, pending.push(Promise.withResolvers()) - 1, ...values);
    return pending.at(-1)!.promise as Promise<Result>;
  };
  const environment: contract.Environment = {
    store: {
      insert: (key, { requestHash, status, createdAt, response }, { ttlMs }) =>
        later('insert', key, [requestHash, status, createdAt, listed(response)], ttlMs),
      get: (key) => later<Stored | null>('get', key).then((stored) => stored && recordIn(stored)),
      update(key, { response, ...changes }, expected) {
        const all = Object.entries({ ...changes, ...(response !== undefined && { response: listed(response) }) });
        return later('update', key, all.flat(), expected?.createdAt ?? null);
      },
      delete: (key) => later('delete', key),
    },
    charges: {
      create: ({ amount, currency, cardToken, idempotencyKey = null }) =>
        later<[string]>('create', amount, currency, cardToken, idempotencyKey).then(([id]) => ({
          id,
          amount,
          currency,
        })),
    },
    hash: (value) => ask('hash', JSON.stringify(value)),
    now: () => common.epoch + common.clock,
    sleep: (milliseconds) => new Promise((resolve) => common.setTimer(milliseconds, resolve)),
  };
  return {
    describe() {
      const rows = failureModes.map((row) => [row.fault, row.response, row.retryResponse, row.charges, row.because]);
      call('described', schema, rows);
    },
    request(headers: [string, string][], body: [string, unknown][]) {
      const request = { headers: Object.fromEntries(headers), body: Object.fromEntries(body) } as contract.Request;
      void handlePayment(request, environment).then((response) => call('respond', listed(response)));
    },
    resolved: (number: number, value: unknown) => pending[number]!.resolve(value),
    rejected: (number: number, code: string, message: string) =>
      pending[number]!.reject(Object.assign(new Error(message), { code })),
  };
}

await serve('idempotent-payments', open, setImmediate);
