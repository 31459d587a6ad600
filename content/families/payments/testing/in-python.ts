/** What a learner writes in Python at each step of the lesson on the ideal table. */
import type { Edit } from '#content/testing/mutants.ts';
import { tableAfter } from './on-a-table.ts';

const indented = (lines: readonly string[]): string[] => lines.map((line) => `    ${line}`);

const charge = ['paid = await environment.charges.create(**request.body)', 'return Response(201, {"id": paid.id})'];
const lookUp = 'found = await store.get(key)';
const compare = ['if found and found.request_hash != request_hash:', '    return refusal(422, "reused")'];
const repeat = ['if found:', '    return found.response or refusal(409, "running")'];
const claim = [
  'claim = IdempotencyRecord(request_hash, "in_progress", environment.now())',
  'if not await store.insert(key, claim, ttl_ms=7 * TTL_MS):',
  '    return refusal(409, "running")',
];
const insert = [
  'record = IdempotencyRecord(request_hash, "completed", environment.now(), response)',
  'await store.insert(key, record, ttl_ms=7 * TTL_MS)',
];
const update = 'await store.update(key, status="completed", response=response)';
const settle = ['if response.status == 502:', '    await store.delete(key)', 'else:', ...indented([update])];
const beforeCharge = [lookUp, ...compare, ...repeat, ...claim];

const rows = 'failure_modes: list[FailureMode] = [';
const withRows = (...added: string[]): Edit[] => [
  [rows, [rows, ...added.map((row) => `    FailureMode(${row}, "The record stays."),`)]],
];

export const inPython: Edit[][] = [
  [
    ['raise NotImplementedError', ['response = await pay(environment, request)', 'return response']],
    [
      'def refusal',
      [
        'async def pay(environment: Environment, request: Request) -> Response:',
        ...indented(charge),
        '',
        '',
        'def refusal',
      ],
    ],
  ],
  [['response = await', ['if not key:', '    return refusal(400, "no key")', 'response = await']]],
  [
    [
      'response = await',
      [
        'request_hash = environment.hash(request.body)',
        lookUp,
        'if found:',
        '    return found.response',
        'response = await',
      ],
    ],
    ['return response', [...insert, 'return response']],
  ],
  [[lookUp, [lookUp, ...compare]]],
  [
    [
      ['if found:', '    return found.response'],
      [...repeat, ...claim],
    ],
    [insert, update],
  ],
  [[charge, ['try:', ...indented(charge), 'except CardDeclined:', '    return refusal(402, "declined")']]],
  [
    ['request: Request) ->', 'request: Request, key: str) ->'],
    ['pay(environment, request)', 'pay(environment, request, key)'],
    ['**request.body', '**request.body, idempotency_key=key'],
    [
      ['except CardDeclined:', '    return refusal(402, "declined")'],
      [
        'except CardDeclined:',
        '    return refusal(402, "declined")',
        'except ChargeError:',
        '    return refusal(502, "not paid")',
      ],
    ],
    [update, settle],
  ],
  [
    [
      beforeCharge,
      ['try:', ...indented(beforeCharge), 'except StoreUnavailable:', '    return refusal(503, "no store")'],
    ],
    [settle, 'await settle(environment, key, response)'],
    [
      'def refusal',
      [
        'async def settle(environment: Environment, key: str, response: Response) -> None:',
        ...indented(['store = environment.store', 'try:', ...indented(settle), 'except StoreUnavailable:', '    pass']),
        '',
        '',
        'def refusal',
      ],
    ],
  ],
  [['7 * TTL_MS', 'TTL_MS']],
  [tableAfter('schema = """')],
  withRows('"response-lost-to-client", None, 201, 1'),
  withRows(
    '"charge-declined", 402, 402, 0',
    '"crash-after-charge", None, 409, 1',
    '"key-reused-with-another-body", 201, 422, 1',
  ),
];
