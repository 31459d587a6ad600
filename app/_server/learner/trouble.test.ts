import { expect, it } from 'vitest';
import type { Stuck } from '#content/trouble/stuck.ts';
import { failedTryOf } from './trouble.ts';

const kata = 'raft-election';
const failed = (id: string, ...rules: string[]) => ({ id, kata, outcome: 'failed' as const, rules });
const passed = (id: string, of = kata) => ({ id, kata: of, outcome: 'passed' as const, rules: [] });
const crashed = (id: string) => ({ id, kata, outcome: 'crashed' as const, rules: [] });
const sameRule = (rule: string | null): Stuck => ({ kind: 'same-rule', kata, tries: 4, rule, outcome: 'failed' });

it('shows the newest try by the rule that each of them broke, and counts all that did', () => {
  const tries = [failed('1', 'a'), passed('2'), failed('3', 'a', 'b'), failed('4', 'c', 'b')];
  expect(failedTryOf([sameRule('b')], tries)).toEqual({
    ...{ kata, submission: '4', rule: 'b', outcome: 'failed' },
    ...{ alike: 2, judged: 4 },
  });
});

it('of tries that broke no rule counts those that ended in the same way', () => {
  expect(failedTryOf([sameRule(null)], [failed('1', 'a'), crashed('2'), crashed('3')])).toMatchObject({
    rule: null,
    alike: 2,
    judged: 3,
  });
});

it('neither shows an unfinished try nor counts it as a crash', () => {
  const unfinished = { ...crashed('1'), unfinished: 'right-so-far' as const };
  expect(failedTryOf([{ kind: 'time', kata, leftMs: 60_000 }], [unfinished])).toBeNull();
  expect(failedTryOf([sameRule(null)], [unfinished, crashed('2')])).toMatchObject({ alike: 1, judged: 2 });
});

it('of a silence takes the worst rule that the last try broke', () => {
  const silent: Stuck = { kind: 'silent-after-failure', kata, silentMs: 0 };
  expect(failedTryOf([silent], [failed('1', 'a', 'b')])?.rule).toBe('a');
});

it('moves on if the first reason has nothing to show', () => {
  const time: Stuck = { kind: 'time', kata: 'logical-clocks', leftMs: 60_000 };
  expect(failedTryOf([time, sameRule('a')], [passed('0', 'logical-clocks'), failed('1', 'a')])?.submission).toBe('1');
  expect(failedTryOf([time], [])).toBeNull();
  expect(failedTryOf([], [failed('1', 'a')])).toBeNull();
});
