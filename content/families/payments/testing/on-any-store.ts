/** The edits to starter.js for the steps that do not touch the store. */
import type { Edit } from '#content/testing/mutants.ts';

export const chargeTheCard: Edit[] = [
  [
    "return refusal(503, 'not written yet');",
    ['const response = await pay(charges, request.body);', 'return response;'],
  ],
  [
    '/** How long a key lives. */',
    [
      'async function pay(charges, body) {',
      '  const { id } = await charges.create(chargeOf(body));',
      '  return { status: 201, body: { id } };',
      '}',
      '',
      '/** How long a key lives. */',
    ],
  ],
];

export const refuseAMissingKey: Edit[] = [
  ['const response', ["if (!key) return refusal(400, 'no key');", 'const response']],
];

export const storeADecline: Edit[] = [
  ['const { id }', ['try {', 'const { id }']],
  [
    'body: { id } };',
    [
      'body: { id } };',
      '} catch (error) {',
      "  if (codeOf(error) === 'CARD_DECLINED') return refusal(402, 'declined');",
      '  throw error;',
      '}',
    ],
  ],
];

/** The step that releases the key needs these too. */
export const chargeUnderTheKey: Edit[] = [
  ['pay(charges, body)', 'pay(charges, body, key)'],
  ['pay(charges, request.body)', 'pay(charges, request.body, key)'],
  ['create(chargeOf(body))', 'create({ ...chargeOf(body), idempotencyKey: key })'],
  ['throw error;', "return refusal(502, 'not paid');"],
];

/** Wraps the calls before the charge, and those after it. */
export const surviveTheStore: Edit[] = [
  ['const found', ['try {', 'const found']],
  ['const response', ['} catch {', "  return refusal(503, 'no store');", '}', 'const response']],
  ['if (response.status', ['try {', 'if (response.status']],
  ['return response;', ['} catch {}', 'return response;']],
];
