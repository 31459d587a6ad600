/** Mutants that go wrong while they wait or retry: one bug each, with the rule that must kill it. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const releases: Edit = [
  "await environment.store.update(key, { status: 'completed', response });",
  [
    'if (response.status >= 500) await environment.store.delete(key);',
    "else await environment.store.update(key, { status: 'completed', response });",
  ],
];

/** Makes room for more lines in the handler of refuses-and-releases.ts. */
const shorterRecord: Edit = [
  [
    'const record: IdempotencyRecord = {',
    '  requestHash: hash(request.body),',
    "  status: 'in_progress',",
    '  response: null,',
    '  createdAt: now(),',
    '};',
  ],
  "const record = { requestHash: hash(request.body), status: 'in_progress' as const, response: null, createdAt: now() };",
];

export default mutants({
  'waiter-compares-the-hash-once': {
    of: 'waits-with-sleep.ts',
    killedBy: 'answer-names-a-charge',
    bug: 'Compares the hash only on its first look, although the key may be released and taken while it waits.',
    edits: [releases, ['if (record && record.requestHash', 'if (look === 0 && record && record.requestHash']],
  },
  'second-claim-skips-the-hash': {
    of: 'refuses-and-releases.ts',
    killedBy: 'answer-names-a-charge',
    bug: 'Claims again if the record has gone. If it loses again, it repeats the answer without comparing the hash.',
    edits: [
      [
        ['if (!(await store.insert(key, record, { ttlMs: day }))) {', '  const found = await store.get(key);'],
        [
          'const insert = () => store.insert(key, record, { ttlMs: day });',
          'claim: if (!(await insert())) {',
          '  const found = await store.get(key);',
          '  if (!found && (await insert())) break claim;',
        ],
      ],
      ['if (!found) return {', 'if (!found) return (await store.get(key))?.response ?? {'],
      shorterRecord,
    ],
  },
  'lost-takeover-skips-the-hash': {
    of: 'refuses-and-releases.ts',
    killedBy: 'answer-names-a-charge',
    bug: 'After losing a takeover, it reads the record again and repeats its answer without comparing the hash.',
    edits: [
      [
        'if (!taken) return {',
        [
          'const latest = !taken && now() - found.createdAt > stale ? await store.get(key) : null;',
          'if (!taken) return latest?.response ?? {',
        ],
      ],
    ],
  },
  'gives-up-on-a-slow-read': {
    of: 'refuses-and-releases.ts',
    killedBy: 'in-flight-duplicate-refused-or-waits',
    bug: 'Answers 503 if a read takes five seconds, although the store has not failed.',
    edits: [
      [
        'await store.get(key);',
        'await Promise.race([store.get(key), environment.sleep(5_000).then(() => Promise.reject())]);',
      ],
    ],
  },
  'retries-outlive-the-claim': {
    of: 'state-machine.js',
    killedBy: 'one-create-at-a-time',
    bug: 'Tries the charge four times without renewing its claim, which can take more than two minutes.',
    edits: [['let left = 2', 'let left = 3']],
  },
  'last-try-starts-too-late': {
    of: 'state-machine.js',
    killedBy: 'one-create-at-a-time',
    bug: 'Starts another try until its claim is 110 seconds old, although a try can take 30.',
    edits: [['left === 0', 'c.environment.now() - c.record.createdAt > 110_000']],
  },
  'pauses-outlive-a-slow-claim': {
    of: 'state-machine.js',
    killedBy: 'one-create-at-a-time',
    bug: 'Its three tries and their pauses fit into two minutes only if the insert was quick.',
    edits: [['sleep(1_000)', 'sleep(left === 2 ? 8_000 : 16_000)']],
  },
  'release-outlives-the-claim': {
    of: 'refuses-and-releases.ts',
    killedBy: 'completed-is-terminal',
    bug: 'Keeps trying to release its key, even when another request may have taken it over.',
    edits: [
      [
        'await settle(environment, key, record, response).catch(() => undefined);',
        [
          'const tried = () => settle(environment, key, record, response);',
          'await tried().catch(tried).catch(tried).catch(tried).catch(() => undefined);',
        ],
      ],
    ],
  },
  'takes-over-with-its-arrival-time': {
    of: 'polls-and-races.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Dates its claim from before it waited, so that the claim soon looks abandoned.',
    edits: [
      ['const createdAt = environment.now();', ''],
      [
        'const requestHash = environment.hash(request.body);',
        'const [requestHash, createdAt] = [environment.hash(request.body), environment.now()];',
      ],
    ],
  },
  'waits-eleven-minutes': {
    of: 'waits-with-sleep.ts',
    killedBy: 'every-request-answered',
    bug: 'Waits eleven minutes for a request that was killed.',
    edits: [
      ['{ store, sleep }: Environment', '{ store, sleep, now }: Environment'],
      ['for (let look = 0; look < 120; look++) {', 'for (const end = now() + 660_000; now() < end; ) {'],
    ],
  },
});
