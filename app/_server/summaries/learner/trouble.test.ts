import { expect, it } from 'vitest';
import type { Stuck } from '#content/trouble/stuck.ts';
import { failedTryOf } from './trouble.ts';

const kata = 'raft-election';
const failed = (id: string, ...rules: string[]) => ({ id, kata, outcome: 'failed' as const, rules });
const passed = (id: string, of = kata) => ({ id, kata: of, outcome: 'passed' as const, rules: [] });
const crashed = (id: string) => ({ id, kata, outcome: 'crashed' as const, rules: [] });
const sameRule = (rule: string | null): Stuck => ({ kind: 'same-rule', kata, tries: 4, rule, outcome: 'failed' });

it('an instructor sees the newest try that broke the recurring rule, and how many did', () => {
  const tries = [failed('1', 'a'), passed('2'), failed('3', 'a', 'b'), failed('4', 'b', 'c')];
  expect(failedTryOf([sameRule('b')], tries)).toEqual({
    kata,
    submission: '4',
    rule: 'b',
    alike: 2,
    judged: 4,
  });
});

it('tries that broke no rule are counted by how they ended', () => {
  expect(failedTryOf([sameRule(null)], [failed('1', 'a'), crashed('2'), crashed('3')])).toMatchObject({
    rule: null,
    alike: 2,
    judged: 3,
  });
});

it('an unfinished try is neither shown nor counted as a crash', () => {
  const unfinished = { ...crashed('1'), unfinished: 'right-so-far' as const };
  expect(failedTryOf([{ kind: 'time', kata, leftMs: 60_000 }], [unfinished])).toBeNull();
  expect(failedTryOf([sameRule(null)], [unfinished, crashed('2')])).toMatchObject({ alike: 1, judged: 2 });
});

it('an inactive learner’s page shows the worst rule that their last try broke', () => {
  const silent: Stuck = { kind: 'silent-after-failure', kata, silentMs: 0 };
  expect(failedTryOf([silent], [failed('1', 'a', 'b')])?.rule).toBe('a');
});

it('a learner’s page moves to the next reason if the first has no try to show', () => {
  const time: Stuck = { kind: 'time', kata: 'logical-clocks', leftMs: 60_000 };
  expect(failedTryOf([time, sameRule('a')], [passed('0', 'logical-clocks'), failed('1', 'a')])?.submission).toBe('1');
  expect(failedTryOf([time], [])).toBeNull();
  expect(failedTryOf([], [failed('1', 'a')])).toBeNull();
});
