/** What a learner writes in JavaScript at each step of the lesson on the ideal table. */
import type { Edit } from '#content/testing/mutants.ts';
import { chargeTheCard, chargeUnderTheKey, refuseAMissingKey, storeADecline, surviveTheStore } from './on-any-store.ts';

/** The edit that fills in `schema`, whose text begins with `opening` in that language's starter. */
export const tableAfter = (opening: string): Edit => [
  opening,
  [
    opening,
    'CREATE TABLE payments (',
    '  key text PRIMARY KEY,',
    '  request_hash text NOT NULL,',
    '  status text NOT NULL,',
    '  response jsonb,',
    '  created_at timestamptz NOT NULL',
    ');',
  ],
];

const row = (fault: string, first: number | null, second: number, charges: number): string =>
  `{ fault: '${fault}', response: ${first}, retryResponse: ${second}, charges: ${charges}, because: 'The record stays.' },`;

const rows = 'export const failureModes = [';

export const onATable: Edit[][] = [
  chargeTheCard,
  refuseAMissingKey,
  [
    [
      'const response',
      [
        'const record = { requestHash: hash(request.body), createdAt: now() };',
        'const options = { ttlMs: 7 * ttlMs };',
        'const found = await store.get(key);',
        'if (found) return found.response;',
        'const response',
      ],
    ],
    [
      'return response;',
      ["await store.insert(key, { ...record, status: 'completed', response }, options);", 'return response;'],
    ],
  ],
  [
    [
      'if (found)',
      ["if (found && found.requestHash !== record.requestHash) return refusal(422, 'reused');", 'if (found)'],
    ],
  ],
  [
    [
      'found.response;',
      [
        "found.response ?? refusal(409, 'running');",
        "const claim = { ...record, status: 'in_progress', response: null };",
        "if (!(await store.insert(key, claim, options))) return refusal(409, 'running');",
      ],
    ],
    [
      "insert(key, { ...record, status: 'completed', response }, options)",
      "update(key, { status: 'completed', response })",
    ],
  ],
  storeADecline,
  [
    ...chargeUnderTheKey,
    ['await store.update', ['if (response.status === 502) await store.delete(key);', 'else await store.update']],
  ],
  surviveTheStore,
  [['ttlMs: 7 * ttlMs', 'ttlMs']],
  [tableAfter('schema = `')],
  [[rows, [rows, row('response-lost-to-client', null, 201, 1)]]],
  [
    [
      rows,
      [
        rows,
        row('charge-declined', 402, 402, 0),
        row('crash-after-charge', null, 409, 1),
        row('key-reused-with-another-body', 201, 422, 1),
      ],
    ],
  ],
];
