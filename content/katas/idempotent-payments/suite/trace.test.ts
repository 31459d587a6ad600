/** The ledger beside each event: what the judge's books say about records and money. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { clock } from '#content/families/payments/world/phrases.ts';
import { mutantOf } from '#content/testing/mutants.ts';
import { dayMs } from '#contract/time-units.ts';
import { judge, run } from './testing/judge-in-process.ts';

const plain = readFileSync(join(import.meta.dirname, '../solutions/plain.js'), 'utf8');
const result = await run(plain);
if (result.kind !== 'ran') throw new Error(result.error);
const { events, lanes = [] } = result.trace;
const ledgers = (lane: string) =>
  events.filter(({ node }) => lanes[node] === lane).flatMap(({ ledger }) => (ledger ? [ledger] : []));

test('a trace shows each write’s effect on the record, its writer and its expiry', () => {
  const [claimed, completed] = ledgers('Store').map((ledger) => ledger['record']);
  const expires = events.find(({ ledger }) => ledger?.['record'])!.at + dayMs;
  const hash = expect.stringMatching(/^13577401[0-9a-f]{56}$/) as string;
  expect(claimed).toEqual({
    key: 'order-81',
    hash,
    status: 'in_progress',
    by: 'A',
    created: 0,
    response: null,
    expires,
  });
  expect(completed).toEqual({
    key: 'order-81',
    hash,
    status: 'completed',
    by: 'A',
    created: 0,
    response: '201, ch_1',
    expires,
  });
  expect(ledgers('Store')).toHaveLength(2);
});

test('a trace names the charge, the amount and the key each time money moves', () => {
  expect(ledgers('Processor')).toEqual([{ moved: { charge: 'ch_1', amount: '19.99 EUR', for: 'A', key: 'order-81' } }]);
});

test('a trace says when each call and each answer arrives', () => {
  for (const { sent = [] } of events)
    for (const { id, arrives } of sent)
      expect(events.filter(({ message }) => message?.id === id).map(({ at }) => at)).toEqual(arrives);
});

test('a sentence names each event by its time in the trace, even a charge whose handler was killed', async () => {
  const judged = await judge((await mutantOf('idempotent-payments', 'takes-over-and-charges-anew')).source);
  if (judged.kind === 'crashed') throw new Error(judged.error);
  expect(judged.violations.map(({ invariant }) => invariant)).toContain('crash-charged-once');
  for (const { message, counterexample } of judged.violations) {
    const { causes, cited = [], trace } = counterexample;
    const named = cited.map((end) => message.slice(0, end).split(' at ').at(-1));
    expect(named).toEqual(causes.map((cause) => clock(trace.events[cause]!.at)));
  }
});
