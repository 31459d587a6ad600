// @slow
/** What a learner who writes Go is told. The content test judges the solutions and the mutants. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { type Habit, oddHabits } from './testing/odd-habits.ts';

const timeout = { timeout: 120_000 };

function requestOf({ of, imports = [], edits }: Habit) {
  const solution = readFileSync(new URL(`../solutions/${of}`, import.meta.url), 'utf8');
  const importing: Edit = ['import (', ['import (', ...imports.map((name) => `"${name}"`)]];
  return { kata: 'idempotent-payments', language: 'go', source: applied([importing, ...edits], solution) } as const;
}

const edited = (...edits: Edit[]) => requestOf({ of: 'claim-and-release.go', edits });
const beforeTheCharge = (code: string): Edit => ['resp := charge(', [code, 'resp := charge(']];
const lineOf = (source: string, part: string): number => source.slice(0, source.indexOf(part)).split('\n').length;
/** Only the full run tries more than the first. */
const sample = <Case>(cases: Case[]): Case[] => cases.slice(0, byDepth(1, cases.length));

describe('a right handler @go', timeout, () => {
  test.each(sample(Object.entries(oddHabits)))('a right handler passes although it %s', async (_, habit) => {
    // The first directed schedules are retries under odd keys.
    const verdict = await judge.grade({ ...requestOf(habit), schedules: byDepth(40, undefined) });
    expect(violationsOf(verdict).flatMap(({ bonus, message }) => (bonus ? [] : message))).toEqual([]);
    expect(verdict.kind).toBe('passed');
  });
});

describe('a run @go', timeout, () => {
  test.each(
    sample<[string, Edit, string]>([
      [
        'a panic, in the learner’s own words',
        beforeTheCharge('panic("cannot create or get")'),
        'with panic: cannot create or get',
      ],
      ['a deadlock', beforeTheCharge('<-make(chan int)'), 'deadlock: HandlePayment is blocked (chan receive)'],
      ['an invalid argument', ['payments.KeyTTL', '0'], 'panic: payments: empty key, ttl of zero or less'],
      [
        'a body that is not JSON',
        ['return *earlier', 'return payments.Response{Body: claim}'],
        'the response is not JSON (unsupported type: func(',
      ],
    ]),
  )('a run complains of %s', async (_, edit, words) => {
    const report = await judge.run(edited(edit));
    expect(report.kind === 'ran' && report.complaints[0]).toContain(words);
  });
});

describe('the line in a verdict @go', timeout, () => {
  const neverRejects = (code: string, words: string) => [beforeTheCharge(code), code, 'never-rejects', words] as const;
  const asserts = 'Body: earlier.Body.(payments.Charge)';

  test.each(
    sample<readonly [string, Edit, string, string, string]>([
      [
        'of an endless sleep',
        beforeTheCharge('time.Sleep(time.Hour)'),
        'time.Hour',
        'every-request-answered',
        'a sleep of',
      ],
      ['of a deadlock', ...neverRejects('select {}', 'deadlock: HandlePayment is blocked')],
      ['of a write to a nil map', ...neverRejects('map[int]int(nil)[0]++', 'assignment to entry in nil map')],
      ['of a panic in another goroutine', ...neverRejects('go func() { panic(key) }()', 'with panic: ')],
      ['of a hash that is not JSON', ...neverRejects('env.Hash(claim)', 'json: unsupported type')],
      [
        'of a stored body that is not JSON',
        ['Body: paid}', 'Body: []any{paid, claim}}'],
        'store.CompareAndSwap(key, mine',
        'never-rejects',
        'json: unsupported type',
      ],
      [
        'of a type assertion on a stored body',
        ['return *earlier', `return payments.Response{Status: 201, ${asserts}}`],
        asserts,
        'never-rejects',
        'json.RawMessage, not payments.Charge',
      ],
      [
        'of an unknown status',
        ['= payments.Completed, &resp', '= 201, &resp'],
        'store.CompareAndSwap(key, mine',
        'calls-as-agreed',
        'its Status is Status(201), not InProgress or Completed',
      ],
      [
        'of a time without its milliseconds',
        ['time.Now(),', 'time.Now().Truncate(time.Second),'],
        'store.Insert(',
        'calls-as-agreed',
        'CreatedAt must be a value that time.Now() returned',
      ],
      [
        'of a call that is a goroutine',
        ['_ = settle(env.Store, key, mine, resp)', 'go env.Store.Delete(key)'],
        'go env.',
        'saved-before-answered',
        'the Delete that releases its key',
      ],
    ]),
  )('a verdict names the line %s', async (_, edit, culprit, rule, words) => {
    const request = edited(edit);
    const verdict = await judge.grade({ ...request, schedules: 40 });
    expect(violationsOf(verdict).find((violation) => violation.invariant === rule)).toMatchObject({
      message: expect.stringContaining(words) as unknown,
      line: lineOf(request.source, culprit),
    });
  });

  test('a verdict names the line of a panic after the response @full', async () => {
    const request = edited(beforeTheCharge('time.AfterFunc(time.Minute, func() { panic("late") })'));
    expect(await judge.grade(request)).toMatchObject({
      kind: 'crashed',
      error: 'panic: late',
      line: lineOf(request.source, 'AfterFunc'),
    });
  });
});
