/** What a learner writes in JavaScript at each step of the lessons on Redis and on DynamoDB. */
import type { Edit } from '#content/testing/mutants.ts';
import { chargeTheCard, chargeUnderTheKey, refuseAMissingKey, storeADecline, surviveTheStore } from './on-any-store.ts';

const refuseAnotherBody: Edit[] = [
  ['const found', ['const requestHash = hash(request.body);', 'const found']],
  ['if (found)', ["if (found && found.requestHash !== requestHash) return refusal(422, 'reused');", 'if (found)']],
];

export const onRedis: Edit[][] = [
  chargeTheCard,
  refuseAMissingKey,
  [
    [
      'const response',
      ['const found = JSON.parse(await redis.get(key));', 'if (found) return found.response;', 'const response'],
    ],
    ['return response;', ['await redis.set(key, JSON.stringify({ response }));', 'return response;']],
  ],
  [...refuseAnotherBody, ['{ response }', '{ requestHash, response }']],
  [
    ['const found', ['const claim = JSON.stringify({ requestHash });', 'const found']],
    [
      'found.response;',
      [
        "found.response ?? refusal(409, 'running');",
        "if (!(await redis.set(key, claim, { NX: true }))) return refusal(409, 'running');",
      ],
    ],
  ],
  storeADecline,
  [
    ...chargeUnderTheKey,
    [
      'await redis.set(key, JSON',
      ['if (response.status === 502) await redis.del(key);', 'else await redis.set(key, JSON'],
    ],
  ],
  surviveTheStore,
  [
    ['{ requestHash }', '{ requestHash, owner: uuid() }'],
    ['return refusal(503', ['await redis.delex(key, { IFEQ: claim }).catch(() => {});', 'return refusal(503']],
  ],
  [
    ['NX: true', 'NX: true, PX: ttlMs'],
    ['response }));', 'response }), { KEEPTTL: true });'],
  ],
  [
    ['KEEPTTL: true', 'KEEPTTL: true, IFEQ: claim'],
    ['del(key)', 'delex(key, { IFEQ: claim })'],
  ],
];

export const onDynamodb: Edit[][] = [
  chargeTheCard,
  refuseAMissingKey,
  [
    [
      'const response',
      ['const found = await table.getItem(key);', 'if (found) return JSON.parse(found.answer);', 'const response'],
    ],
    ['return response;', ['await table.putItem({ pk: key, answer: JSON.stringify(response) });', 'return response;']],
  ],
  [...refuseAnotherBody, ['pk: key,', 'pk: key, requestHash,']],
  [
    ['const found', ['const claim = { pk: key, requestHash };', 'const found']],
    [
      'JSON.parse(found.answer);',
      [
        "found.answer ? JSON.parse(found.answer) : refusal(409, 'running');",
        "const free = { attributeNotExists: 'pk' };",
        'try {',
        '  await table.putItem(claim, { condition: free });',
        '} catch (failure) {',
        "  if (failure.name !== 'ConditionalCheckFailedException') throw failure;",
        "  return refusal(409, 'lost');",
        '}',
      ],
    ],
    ['pk: key, requestHash,', '...claim,'],
  ],
  storeADecline,
  [
    ...chargeUnderTheKey,
    [
      'await table.putItem({',
      ['if (response.status === 502) await table.deleteItem(key);', 'else await table.putItem({'],
    ],
  ],
  surviveTheStore,
  [
    [
      'requestHash };',
      [
        'requestHash, owner: uuid() };',
        "const mine = { condition: { attribute: 'owner', is: '=', value: claim.owner } };",
      ],
    ],
    ['return refusal(503', ['await table.deleteItem(key, mine).catch(() => {});', 'return refusal(503']],
  ],
  [
    [
      'const claim = {',
      ['const seconds = Math.floor(now() / 1000);', 'const claim = { expiresAt: seconds + ttlMs / 1000,'],
    ],
    [
      'const found = await table.getItem(key);',
      ['const item = await table.getItem(key);', 'const found = item && item.expiresAt >= seconds ? item : null;'],
    ],
    [
      "{ attributeNotExists: 'pk' }",
      "{ or: [{ attributeNotExists: 'pk' }, { attribute: 'expiresAt', is: '<', value: seconds }] }",
    ],
  ],
  [['getItem(key)', 'getItem(key, { consistentRead: true })']],
  [
    ["return refusal(409, 'lost')", "if (failure.item.owner !== claim.owner) return refusal(409, 'lost')"],
    ['deleteItem(key);', 'deleteItem(key, mine);'],
    ['JSON.stringify(response) }', 'JSON.stringify(response) }, mine'],
  ],
];
