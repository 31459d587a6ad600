/** Habits that the prompt permits, as edits of a solution. Each was failed once, or is close to a bug that must fail. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applied, type Edit } from '#content/testing/mutants.ts';

const edited = (file: string, ...edits: Edit[]): string =>
  applied(edits, readFileSync(join(import.meta.dirname, '../../solutions', file), 'utf8'));

const forNineMinutes: Edit[] = [
  ['{ store, sleep }: Environment', '{ store, sleep, now }: Environment'],
  ['for (let look = 0; look < 120; look++) {', 'for (const end = now() + 540_000; now() < end; ) {'],
];

/** Handlers that wait for minutes behind a dead server's claim. */
export const longWaiters: Record<string, string> = {
  'polls every 20 ms for nine minutes': edited('waits-with-sleep.ts', ...forNineMinutes, ['sleep(500)', 'sleep(20)']),
  'polls for nine minutes without sleeping': edited('waits-with-sleep.ts', ...forNineMinutes, [
    'await sleep(500);',
    '',
  ]),
  'counts 2,500 polls, 100 ms apart': edited(
    'waits-with-sleep.ts',
    ['look < 120', 'look < 2_500'],
    ['sleep(500)', 'sleep(100)'],
  ),
  'counts 12,000 polls, 10 ms apart': edited(
    'waits-with-sleep.ts',
    ['look < 120', 'look < 12_000'],
    ['sleep(500)', 'sleep(10)'],
  ),
  'counts 580 polls, a second apart': edited(
    'waits-with-sleep.ts',
    ['look < 120', 'look < 580'],
    ['sleep(500)', 'sleep(1_000)'],
  ),
  'polls every millisecond until a second before the limit': edited(
    'waits-with-sleep.ts',
    forNineMinutes[0]!,
    ['for (let look = 0; look < 120; look++) {', 'for (const end = now() + 599_000; now() < end; ) {'],
    ['sleep(500)', 'sleep(1)'],
  ),
  'counts 100 polls, five seconds apart': edited(
    'waits-with-sleep.ts',
    ['look < 120', 'look < 100'],
    ['sleep(500)', 'sleep(5_000)'],
  ),
  'looks at the clock every millisecond between two polls': edited('waits-with-sleep.ts', ...forNineMinutes, [
    'await sleep(500);',
    'for (const next = now() + 40; now() < next; ) await sleep(1);',
  ]),
  'only sleeps while its charge is slow, a millisecond at a time': edited('waits-with-sleep.ts', [
    'const response = await pay(request, key, environment);',
    [
      'let response: Response | undefined;',
      'void pay(request, key, environment).then((paid) => (response = paid));',
      'await environment.sleep(200);',
      'while (!response) await environment.sleep(1);',
    ],
  ]),
  'tries to claim every 10 ms for nine minutes': edited(
    'polls-and-races.ts',
    [
      'for (;;) {',
      'for (const end = environment.now() + 540_000; environment.now() < end; await environment.sleep(10)) {',
    ],
    [
      [
        'const claimed = found',
        '  ? askedAt - found.createdAt > LEFT_BEHIND_MS &&',
        '    (await environment.store.update(key, record, { createdAt: found.createdAt }))',
        '  : await',
      ],
      'const claimed = await',
    ],
    [
      ['  }', '} catch {', '  return refuse(503);'].join('\n  '),
      '  }\n    return refuse(409);\n  } catch {\n    return refuse(503);',
    ],
    [
      ['retryResponse: null,', 'charges: 1,', "because: 'It then"],
      ['retryResponse: null,', 'charges: 0,', "because: 'It then"],
    ],
  ),
};

/** Its timer never wins, and so fires long after the response. */
export const guardedWaiter: string = edited('refuses-and-releases.ts', [
  ['const found = await store.get(key);', "if (!found) return { status: 409, body: { error: 'Try again' } };"],
  [
    'const look = () => Promise.race([store.get(key), environment.sleep(35_000).then(() => Promise.reject())]);',
    'let found = await look();',
    'for (let left = 3; left > 0 && found?.requestHash === record.requestHash && !found.response; left--)',
    '  found = await environment.sleep(1_000).then(look);',
    'if (!found) return unavailable;',
  ],
]);

/** Answers `status` after KEY_REUSED, and leaves the record with these changes, for any body to reopen. */
const keepsARefusal = (status: number, changes: string): string =>
  edited(
    'refuses-and-releases.ts',
    [
      "if (codeOf(error) === 'CARD_DECLINED')",
      [
        `if (codeOf(error) === 'KEY_REUSED') return { status: ${status}, body: null };`,
        "if (codeOf(error) === 'CARD_DECLINED')",
      ],
    ],
    [
      'if (response.status >= 500)',
      [
        `if (response.body === null) await store.update(key, { requestHash: '', ${changes} });`,
        'else if (response.status >= 500)',
      ],
    ],
    ['if (found.requestHash !==', 'if (found.requestHash && found.requestHash !=='],
    ['if (found.response)', 'if (found.requestHash && found.response)'],
    ['record.createdAt - found.createdAt > stale &&', '(!found.requestHash || now() - found.createdAt > stale) &&'],
  );

export const oddHabits: Record<string, string> = {
  'races each read against a timer, and answers 503 if the record has vanished': guardedWaiter,
  'sleeps for a fraction of a millisecond before it reads the time': edited('plain.js', [
    '  let response;',
    ['  await environment.sleep(100.8235);', '  let response;'],
  ]),
  'answers 422 after KEY_REUSED, and releases the key': edited(
    'refuses-and-releases.ts',
    [
      "if (codeOf(error) === 'CARD_DECLINED')",
      [
        "if (codeOf(error) === 'KEY_REUSED') return { status: 422, body: null };",
        "if (codeOf(error) === 'CARD_DECLINED')",
      ],
    ],
    ['response.status >= 500', 'response.status >= 422'],
  ),
  'answers 500 after KEY_REUSED, and releases the key': edited('refuses-and-releases.ts', [
    "if (codeOf(error) === 'CARD_DECLINED')",
    [
      "if (codeOf(error) === 'KEY_REUSED') return { status: 500, body: null };",
      "if (codeOf(error) === 'CARD_DECLINED')",
    ],
  ]),
  'stores its 422 after KEY_REUSED, and lets the first body reopen the record': keepsARefusal(
    422,
    "status: 'completed', response",
  ),
  'keeps its claim after KEY_REUSED, marked as free for the first body': keepsARefusal(502, ''),
  'tries a charge eight times, and renews its claim before each': edited(
    'state-machine.js',
    ['let left = 2', 'let left = 7'],
    [
      'await c.environment.sleep(1_000);',
      [
        'await c.environment.sleep(1_000);',
        'const createdAt = c.environment.now();',
        'await c.environment.store.update(c.key, { createdAt }, { createdAt: c.record.createdAt });',
        'c.record.createdAt = createdAt;',
      ],
    ],
  ),
  'tries a charge eight times, and never takes over': edited(
    'state-machine.js',
    ['let left = 2', 'let left = 7'],
    ['> 120_000', '> Infinity'],
  ),
  'keeps records for a week, and frees a key by their age': edited(
    'plain.js',
    ['{ ttlMs: TTL }))) {', '{ ttlMs: 7 * TTL })) && !(await renewed(key, fresh, environment))) {'],
    [
      'const statuses =',
      [
        'async function renewed(key, fresh, { store, now }) {',
        '  const { createdAt } = (await store.get(key)) ?? fresh;',
        '  return now() - createdAt > TTL && store.update(key, fresh, { createdAt });',
        '}',
        '',
        'const statuses =',
      ],
    ],
  ),
  'frees a key by a mark, so that its next payment has only the rest of the 24 hours': edited(
    'plain.js',
    ['{ ttlMs: TTL }))) {', '{ ttlMs: TTL })) && !(await reopened(key, fresh, store))) {'],
    ['known === null ||', '!known?.requestHash ||'],
    ['known !== null && known.status', 'known?.requestHash && known.status'],
    ["'completed', response }", "'completed', response, ...(response.status === 503 && { requestHash: '' }) }"],
    ['retryResponse: 503, charges: 0', 'retryResponse: 201, charges: 1'],
    [
      'const statuses =',
      [
        'async function reopened(key, fresh, store) {',
        '  const { requestHash, createdAt } = (await store.get(key)) ?? fresh;',
        '  return !requestHash && createdAt < fresh.createdAt && store.update(key, fresh, { createdAt });',
        '}',
        '',
        'const statuses =',
      ],
    ],
  ),
  ...longWaiters,
};
