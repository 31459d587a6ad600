import { expect, test } from 'vitest';
import { type PaymentAnswer, type Create, findingsOf, type Played } from './findings.ts';
import { resultText } from './result-text.ts';
import { script } from './script.ts';

const said = (status: number, id?: string): PaymentAnswer => ({ kind: 'answered', status, body: { id } });
const success = said(201, 'ch_1');
const call = (fromMs: number): Create => ({ fromMs, toMs: fromMs + 200 });
const charge = (fromMs: number, id = 'ch_1', amount = 500): Create => ({
  ...call(fromMs),
  moved: { id, amount, currency: 'eur', cardToken: 'tok_visa' },
});
const step =
  (title: string) =>
  (...requests: [PaymentAnswer, ...Create[]][]): Played => ({
    step: script.find((one) => one.title.startsWith(title))!,
    requests: requests.map(([answer, ...creates]) => ({ node: 's1', answer, creates })),
  });
const duplicates = step('six');
const retry = step('a retry');
const lateRetries = step('two retries');
const first = duplicates([success, charge(0)], [said(409)]);
const killed = step('a kill')([{ kind: 'killed' }, charge(0)]);

test.each([
  ['refuse the retries of a dead claim', [killed, lateRetries([said(409)], [said(409)])]],
  ['take over a dead claim', [killed, lateRetries([success, call(180_000)], [success])]],
  ['charge an expired key again', [first, step('a new payment')([said(201, 'ch_2'), charge(9e7, 'ch_2', 700)])]],
])('a handler may %s', (_, played) => {
  expect(findingsOf(played).violations).toEqual([]);
});

test.each([
  ['money-moves-once-per-key', [killed, lateRetries([said(201, 'ch_2'), charge(180_000, 'ch_2')])]],
  ['one-create-at-a-time', [duplicates([success, charge(0)], [success, call(199)])]],
  ['charge-is-what-was-asked', [duplicates([success, charge(0, 'ch_1', 5)])]],
  ['answer-names-a-charge', [duplicates([success])]],
  ['replay-repeats-the-answer', [first, retry([said(200, 'ch_1')])]],
  ['no-reprocessing', [first, retry([success, call(10_000)])]],
  ['first-request-is-charged', [duplicates([said(409)])]],
  ['other-body-refused', [first, step('another amount')([said(409)])]],
  ['every-request-answered', [killed, lateRetries([{ kind: 'unanswered' }])]],
])('a live run that breaks only %s reports only that rule', (rule, played) => {
  expect(findingsOf(played).violations).toMatchObject([{ rule }]);
});

test('a body may be nested 1,500 levels deep', () => {
  const deep = (): PaymentAnswer => ({
    kind: 'answered',
    status: 201,
    body: { id: 'ch_1', more: JSON.parse(`${'['.repeat(1_500)}${']'.repeat(1_500)}`) },
  });
  expect(findingsOf([duplicates([deep(), charge(0)]), retry([deep()])]).violations).toEqual([]);
});

test('the result says who answered what, and what money moved', () => {
  const findings = findingsOf([killed, lateRetries([said(201, 'ch_2'), charge(180_000, 'ch_2')])]);
  expect(resultText({ kind: 'failed', kata: 'payments-on-redis', ...findings }, false)).toBe(`\
○ Failed: money moved more than once for one payment.
  Key B: money moved 2 times.

Who answered what, by key:
  B  a kill in mid-charge          s1 killed
  B  two retries 3 minutes later   s1 201

What money moved:
  B  s1 charged 500 cents (eur) as ch_1
  B  s1 charged 500 cents (eur) as ch_2

payments-on-redis`);
});
