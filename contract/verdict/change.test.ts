import { expect, test } from 'vitest';
import { failedAt, ruleThat } from '../testing/verdicts.ts';
import { baselineOf, changesSince } from './change.ts';
import type { Verdict } from './verdict.ts';

const told = (before: Verdict, now: Verdict): string[] =>
  changesSince(baselineOf(before), now).map(({ kind, what }) => `${kind}: ${what}`);
const held = [ruleThat('held', 'a')];

test.each<[string, Verdict, string[]]>([
  ['its stage and rule hold', failedAt(2, ['b'], held), ['fixed: Headline of a', 'gained: Crashes']],
  ['its rule now breaks a later stage', failedAt(2, ['a']), ['gained: Crashes']],
  ['another mistake was behind it', failedAt(1, ['b'], held), ['unseen: Headline of a']],
  ['its rule is not reached', failedAt(1, ['b'], [ruleThat('not-reached', 'a')]), []],
  ['an error stops the judge', { ...failedAt(1, [], held), kind: 'crashed', error: 'No' }, []],
  ['an earlier stage breaks', failedAt(0, ['b'], held), ['lost: Calm']],
  ['a longer search breaks an earlier stage', { ...failedAt(0, ['b']), schedules: 1_001 }, ['uncovered: Calm']],
  ['the suite has changed', { ...failedAt(2, ['b'], held), suite: 'another' }, []],
  ['it remains', failedAt(1, ['a']), []],
])('after a mistake, a verdict claims only what it knows if %s', (_, now, changes) => {
  expect(told(failedAt(1, ['a']), now)).toEqual(changes);
});

test('a verdict follows the cause, because harm comes and goes with the seed', () => {
  const before = failedAt(1, ['a', 'harm']);
  before.violations[1]!.cause = { invariant: 'a', headline: 'The cause', message: '', causes: [] };
  expect(told(before, failedAt(1, ['a'], [ruleThat('held', 'harm')]))).toEqual([]);
  expect(told(before, failedAt(1, ['harm'], held))).toEqual(['unseen: The cause']);
});

test('a verdict without stages is no baseline', () => {
  expect(told({ ...failedAt(1, ['a']), stages: undefined }, failedAt(2, ['b'], held))).toEqual([]);
});
