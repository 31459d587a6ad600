import { describe, expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { regradeGain, type Gain, type Result } from './gain.ts';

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
])('a regrade %s', (_, stored, today, gain) => expect(regradeGain({ kata, mode: 'timed' }, stored, today)).toBe(gain));

describe('in a folder kata', () => {
  const folder = 'quorum-register';
  const strict = (held: number): Result => holding(held, findKata(folder)!.stages!);
  const earning = (held: number, earned: number): Result => ({
    kind: 'failed',
    stages: strict(held).stages!.map((stage, index) => ({ ...stage, earns: index < earned })),
  });

  it.each<[string, Mode, Result, Result, Gain | null]>([
    ['takes a verdict that earns more, although it holds fewer', 'timed', strict(3), earning(1, 5), 'stages'],
    ['keeps an older verdict that earns as many', 'timed', strict(3), earning(1, 3), null],
    ['keeps an older verdict that earns more', 'timed', strict(4), earning(3, 3), null],
    ['keeps a newer verdict that earns more, although it holds fewer', 'timed', earning(1, 5), earning(4, 4), null],
    ['takes no steps from practice', 'practice', strict(3), earning(1, 5), null],
    ['takes no shares from practice', 'practice', earning(1, 5), earning(4, 4), null],
    ['gives practice more shares', 'practice', strict(3), earning(3, 5), 'stages'],
    ['gives practice more steps', 'practice', earning(1, 5), earning(3, 5), 'stages'],
  ])('a regrade %s', (_, mode, stored, today, gain) =>
    expect(regradeGain({ kata: folder, mode }, stored, today)).toBe(gain),
  );
});
