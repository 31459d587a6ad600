import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { type Gain, gainOf, type Result } from './gain.ts';

const kata = 'idempotent-payments';
const olderThree = ['handler', 'table', 'failure-modes'];

const holding = (held: number, ids = findKata(kata)!.stages!): Result => ({
  kind: 'failed',
  stages: ids.map((id, index) => ({ id, title: id, outcome: index < held ? 'held' : 'broken' })),
});

it.each<[string, Result, Result, Gain | null]>([
  ['gives stages to a verdict without any', { kind: 'crashed' }, holding(0), 'stages'],
  ['replaces payments’ older three stages', holding(1, olderThree), holding(5), 'stages'],
  ['takes a verdict that holds more', holding(1), holding(2), 'stages'],
  ['keeps a verdict that holds as many', holding(2), holding(2), null],
  ['keeps a verdict that holds more', holding(3), holding(2), null],
  ['keeps shares although a stage is lacking', holding(2, ['one-payment', 'retries']), holding(1), null],
  ['keeps a failure if today’s has no stages', { kind: 'failed' }, { kind: 'exhausted' }, null],
  ['takes no stages from a part', { kind: 'failed' }, { ...holding(1), part: 'one' }, null],
  ['trades no shares for the pass of a part', holding(1), { kind: 'passed', part: 'one' }, null],
  ['keeps a pass', { kind: 'passed' }, holding(6), null],
  ['settles an internal error', { kind: 'internal-error' }, { kind: 'exhausted' }, 'settled'],
])('a regrade %s', (_, stored, today, gain) => expect(gainOf(kata, stored, today)).toBe(gain));
