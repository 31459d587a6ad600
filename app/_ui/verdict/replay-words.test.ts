import { expect, it } from 'vitest';
import { failedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { ReplayFinding } from '#contract/verdict/run-report.ts';
import type { RuleResult } from '#contract/verdict/verdict.ts';
import { answerOf } from './replay-words.ts';

const answer = (outcome: RuleResult['outcome'] | 'crash', found: ReplayFinding) =>
  answerOf({
    kind: 'replayed',
    kata: 'logical-clocks',
    elapsedMs: 1,
    rule: outcome === 'crash' ? undefined : ruleThat(outcome, 'asked'),
    found,
  });
const breaks = (id: string, harm?: true): ReplayFinding => ({
  kind: 'broken',
  title: id,
  violation: { ...failedWith([], [id]).violations[0]!, harm },
});
const throws: ReplayFinding = { kind: 'crashed', error: 'Error: no' };
const nothing: ReplayFinding = { kind: 'nothing', trace: { nodes: 1, events: [] } };

it.each([
  ['It still breaks', 'broken', 'broken', breaks('asked')],
  ['That rule no longer breaks, but another does', 'caution', 'held', breaks('other')],
  ['That rule no longer breaks, but another does', 'broken', 'held', breaks('other', true)],
  ['Runtime error', 'broken', 'held', throws],
  ['It no longer breaks here', 'held', 'held', nothing],
  ['It no longer breaks here', 'held', 'not-reached', nothing],
  ['It no longer breaks here', 'held', 'held', { kind: 'nothing' }],
  ['Nothing to check', 'caution', 'not-reached', { kind: 'nothing' }],
  ['It still hits an error', 'broken', 'crash', throws],
  ['The error is gone, but a rule breaks', 'caution', 'crash', breaks('other')],
  ['It no longer hits an error here', 'held', 'crash', nothing],
] as const)('a replay answers “%s” in the tone %s', (heading, tone, outcome, found) => {
  expect(answer(outcome, found)).toMatchObject({ heading, tone });
});

it('a replay says that one execution is not a pass', () => {
  expect(answer('held', nothing).sentence).toBe(
    '“Title of asked” wasn’t broken this time. One execution isn’t a pass: submit to try them all.',
  );
});

it('a replay does not credit a rule that it never reached', () => {
  expect(answer('not-reached', breaks('other')).sentence).toContain('“Title of asked” never came up');
});

it('a replay says what to do if the suite can no longer read its schedule', () => {
  expect(answerOf({ kind: 'unplayable', kata: 'logical-clocks' }).sentence).toContain('Submit your code');
});
