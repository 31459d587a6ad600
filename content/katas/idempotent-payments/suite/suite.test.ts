// @slow
/** Tests the suite itself: correct but unusual handlers, hostile ones, and the wording of its findings. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import { byDepth, sample } from '#contract/testing/depth.ts';
import { brokenBy, judge, run } from './testing/judge-in-process.ts';
import { unusualHandlers } from './testing/unusual-handlers.ts';

const folder = join(import.meta.dirname, '..');
const plain = readFileSync(join(folder, 'solutions/plain.js'), 'utf8');
const table = plain.slice(plain.indexOf('export const schema'));
const rows = table.slice(0, table.indexOf('export const failureModes'));
const helpers = `
const day = 86_400_000;
const no = (status, reason) => ({ status, body: { reason } });
const order = ({ body }, key) => ({ amount: body.amount, currency: body.currency, cardToken: body.card_token, idempotencyKey: key });
const statusOf = ({ code }) => ({ CARD_DECLINED: 402, CHARGE_UNAVAILABLE: 503, CHARGE_TIMEOUT: 504, KEY_REUSED: 422 })[code];
const claimOf = ({ body }, { hash, now }) => ({ requestHash: hash(body), status: 'in_progress', response: null, createdAt: now() });
`;
/**
 * Rows that hold for most handlers that store transient failures and refuse duplicates, or that any handler gets right.
 */
const modest = `export const failureModes = [
  { fault: 'charge-declined', response: 402, retryResponse: 402, charges: 0, because: 'stored' },
  { fault: 'response-lost-to-client', response: null, retryResponse: 201, charges: 1, because: 'stored' },
  { fault: 'key-reused-with-another-body', response: 201, retryResponse: 422, charges: 1, because: 'hashes differ' },
  { fault: 'key-reused-after-expiry', response: 201, retryResponse: 201, charges: 2, because: 'forgotten' },
];`;
const submission = (code: string) => `${helpers}${code}\n${rows}${modest}`;

test('the same seed always gives the same events in 500 schedules', async () => {
  const result = await judge(plain, { seed: 7301, schedules: 500 });
  expect(result).toMatchObject({ kind: 'explored', schedules: 500 });
  expect([result.traceHash, result.events]).toMatchInlineSnapshot(`
    [
      "1df007042c83cec9",
      3482,
    ]
  `);
  expect(await judge(plain, { seed: 7301, schedules: 500 })).toEqual(result);
});

// One of these handlers responds with 200, so its rows must say 200 too.
const rowsFor = (code: string, source: string) =>
  code.includes('status: 200') ? source.replaceAll(': 201', ': 200') : source;

describe('unusual handlers', () => {
  const typical = [
    'is chained of then, without async, and settles after some hops',
    'takes over, loses its claim gracefully, and repeats what the other one stored',
    'goes on saving in the background when the store was away after the charge',
    'does not promise anything where nothing has to be waited for',
  ];
  test.each(sample(Object.entries(unusualHandlers), typical, ([habit]) => habit))(
    'the suite passes a correct handler that %s',
    async (_, code) => {
      for (const seed of byDepth([1], [1, 2]))
        expect(await brokenBy(rowsFor(code, submission(code)), { seed })).toEqual([]);
    },
  );
});

describe('a hostile or broken handler', () => {
  const cases: Record<string, [handler: string, rule: string]> = {
    'that never settles': ['() => new Promise(() => {})', 'every-request-answered'],
    'that throws before it promises anything': ["() => { throw new TypeError('no'); }", 'never-rejects'],
    'that rejects with nothing': ['async () => { throw undefined; }', 'never-rejects'],
    'that returns nothing': ['async () => undefined', 'answers-well-formed'],
    'that answers with a circle': [
      'async () => { const body = {}; body.body = body; return { status: 200, body }; }',
      'answers-well-formed',
    ],
    'that answers with a getter that throws': [
      "async () => ({ get status() { throw new Error('x'); } })",
      'answers-well-formed',
    ],
    'that answers with a half status': ['async () => ({ status: 200.5, body: null })', 'answers-well-formed'],
    'that answers with a proxy': [
      'async () => new Proxy({}, { get() { return Infinity; }, ownKeys() { return []; } })',
      'answers-well-formed',
    ],
    'that stores something circular': [
      'async (r, e) => { const x = {}; x.x = x; await e.store.insert("k", x, { ttlMs: 1 }); return no(503); }',
      'never-rejects',
    ],
    'that calls without arguments': [
      'async (r, e) => { await e.store.insert().catch(() => {}); return no(503); }',
      'calls-as-agreed',
    ],
    'that calls the store without end': [
      'async (r, e) => { for (;;) await e.store.get("k"); }',
      'every-request-answered',
    ],
    'that makes a promise of its own that lies': [
      '() => ({ then(resolve) { resolve({ status: 201, body: { id: "ch_1" } }); } })',
      'answer-names-a-charge',
    ],
    'that goes on after it has answered': [
      'async (r, e) => { void e.sleep(10).then(() => e.charges.create(order(r, "a"))).catch(() => {});  return { status: 201, body: { id: "ch_1" } }; }',
      'charged-with-a-claim',
    ],
  };
  test.each(Object.entries(cases))('a handler %s breaks the expected rule', async (_, [handler, rule]) => {
    const source = submission(`export const handlePayment = ${handler};`);
    const broken = await brokenBy(source, { schedules: byDepth(5, 60) });
    expect(broken.map((one) => one.split(':')[0])).toContain(rule);
  });

  test.each([
    ['is not of rows', "['x', 1, null, undefined]"],
    ['throws when it is read', "[{ get fault() { throw new Error('mine'); } }]"],
    ['names another fault', "[{ fault: 'toString', response: 1, retryResponse: 1, charges: 1, because: 'x' }]"],
    ['has a billion rows', 'new Array(1e9)'],
  ])('a list of failure modes that %s is refused', async (_, text) => {
    const code = unusualHandlers['answers 503 where the answer could not be saved']!;
    const source = `${helpers}${code}\n${rows}export const failureModes = ${text};`;
    const [first] = await brokenBy(source);
    expect(first).toMatch(/^(four-failure-modes|crashed: Error: mine)/);
  });
});

describe('a finding', () => {
  test('a finding says who did what when, with a minimal counterexample', async () => {
    const { source } = await mutantOf('idempotent-payments', 'releases-after-a-time-out-without-a-downstream-key');
    const result = await judge(source);
    if (result.kind === 'crashed') throw new Error(result.error);
    const [worst] = result.violations;
    expect(worst?.message).toBe(
      'The charge for request A timed out at 128 ms after it had moved the money, and request B moved it again at 10.3 s, without a downstream idempotencyKey.',
    );
    const { schedule, trace, causes, violatedAt } = worst!.counterexample;
    expect(schedule.map(({ kind }) => kind)).toEqual(['request', 'request', 'charges-unheard']);
    expect(trace.nodes).toBe(4);
    expect(Math.max(...causes)).toBe(violatedAt);
    expect(trace.events[violatedAt]).toMatchObject({ node: 3, kind: 'receive', state: { 'money moved': 2 } });
  });

  test.each([
    ['gives-up-on-its-insert', 'got 503 at 10 s, while its insert was still pending'],
    ['last-write-expects-its-first-time', 'stored its 201 resolved to false at 10.3 s: it expected a createdAt 16 ms'],
    ['takes-over-with-its-arrival-time', 'with a createdAt that was already'],
    ['retries-outlive-the-claim', 'when its createdAt was two minutes old, so request B could take it over'],
    ['release-outlives-the-claim', 'Finish within two minutes'],
    ['gives-up-on-a-slow-read', 'answered while that call was pending'],
    ['second-claim-skips-the-hash', 'Compare the hash on every read'],
    ['stores-key-reused', 'with a different amount (45.00 EUR, not 19.99 EUR), was refused with KEY_REUSED'],
  ])('the first finding about %s names the cause', async (name, words) => {
    const [first] = await brokenBy((await mutantOf('idempotent-payments', name)).source);
    expect(first).toContain(words);
  });

  test('a finding shows the double charge of a handler that also breaks an earlier rule', async () => {
    const result = await judge(plain.replace('if (!(await store.insert(', 'if (false && !(await store.insert('));
    if (result.kind === 'crashed') throw new Error(result.error);
    expect(result.violations[0]?.invariant).toBe('charged-with-a-claim');
    expect(result.violations.find(({ harm }) => harm)?.invariant).toBe('money-moves-once-per-key');
  });

  test('a finding explains that a response after more than 60 seconds counts as none', async () => {
    const waits = readFileSync(join(folder, 'solutions/waits-with-sleep.ts'), 'utf8');
    const [late] = await brokenBy(waits.replace('retryResponse: null', 'retryResponse: 409'));
    expect(late).toMatch(/got 409 at .*, but that took more than 60 seconds, so the row must say null/);
  });

  test('a finding is the same, byte for byte, when it is judged again', async () => {
    const { source } = await mutantOf('idempotent-payments', 'check-then-act');
    expect(JSON.stringify(await judge(source))).toBe(JSON.stringify(await judge(source)));
  });

  test('a run shows a payment, its duplicate and its retry', async () => {
    const report = await run(plain);
    expect(report).toMatchObject({ kind: 'ran', complaints: [] });
    const answers = report.kind === 'ran' ? report.trace.events.flatMap(({ state }) => state.answer ?? []) : [];
    expect(answers.toSorted()).toEqual([201, 201, 409]);
  });
});
