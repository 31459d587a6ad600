// @slow
/** What a learner who writes Go gets from the contract. The content test judges the solution and the mutants. */
import { expect, test } from 'vitest';
import { oddKey, tourOf } from '#content/families/payments/suite/testing/tour.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'payments-on-redis';
const timeout = { timeout: 120_000 };

const handlerOf = (body: string): string => `package solution

import (
	"context"
	"errors"
	"fmt"
	"time"

	"dojo/redis"
)

var _, _, _ = errors.Is, fmt.Print, time.Now

func HandlePayment(ctx context.Context, env redis.Env, req redis.Request) redis.Response {${body}
	return redis.Response{Status: 503}
}`;

const source = handlerOf(`
	key := req.Header.Get("Idempotency-Key")
	r := env.Redis
	fmt.Println(r.SetNX(ctx, key, "a", 0))
	fmt.Println(r.Get(ctx, key))
	fmt.Println(r.SetArgs(ctx, key, "a", redis.SetArgs{Mode: "XX"}))
	fmt.Println(r.SetNX(ctx, key, "a", time.Minute))
	fmt.Println(r.SetNX(ctx, key, "b", time.Minute))
	fmt.Println(r.SetArgs(ctx, key, "b", redis.SetArgs{Mode: "NX", Get: true, TTL: time.Hour}))
	fmt.Println(r.SetArgs(ctx, key, "b", redis.SetArgs{IfEq: "a", KeepTTL: true}))
	fmt.Println(r.Set(ctx, key, key, redis.KeepTTL))
	fmt.Println(r.Get(ctx, key))
	fmt.Println(r.PTTL(ctx, key))
	fmt.Println(r.PExpire(ctx, key, time.Second))
	fmt.Println(r.DelEx(ctx, key, "a"))
	fmt.Println(r.DelEx(ctx, key, key))
	brief, cancel := context.WithTimeout(ctx, time.Millisecond)
	defer cancel()
	fmt.Println(r.Set(brief, key, "sent", 0))
	fmt.Println(r.Del(brief, key))
	fmt.Println(r.PTTL(ctx, key))
	fmt.Println(r.Del(ctx, key))
	fmt.Println(r.Get(ctx, key))
	for _, downstream := range []string{"", "", "", key} {
		fmt.Println(env.Processor.Charge(ctx, req.Body, downstream))
	}
	fmt.Println(env.Processor.Charge(ctx, redis.Payment{Amount: 1, Currency: "EUR", CardToken: "tok"}, key))
	fmt.Println(len(env.Hash(req.Body)), env.UUID() != env.UUID())
	r.Set(ctx, key, "a", -time.Second)`);

test('a program can use all of the contract, and a bad call is reported in Go’s words @go', timeout, async () => {
  const { printed, misuse } = await tourOf({ kata, language: 'go', source });
  expect(printed).toEqual([
    'false redis: out of memory',
    ' redis: unavailable',
    ' redis: nil',
    'true <nil>',
    'false <nil>',
    'a <nil>',
    'OK <nil>',
    '<nil>',
    `${oddKey} <nil>`,
    '59.952s <nil>',
    'true <nil>',
    '0 <nil>',
    '1 <nil>',
    'context deadline exceeded',
    '0 context deadline exceeded',
    '-1ns <nil>',
    '1 <nil>',
    ' redis: nil',
    '{ 0 } payments: processor unavailable',
    '{ 0 } payments: processor timed out',
    '{ 0 } payments: card declined',
    '{ch_1 1999 EUR} <nil>',
    '{ 0 } payments: key used for another charge',
    '64 true',
  ]);
  expect(misuse.message).toContain(
    'its TTL, in milliseconds, is -1000, not a positive duration; the signature is SetArgs(',
  );
  expect(misuse.line).toBe('r.Set(ctx, key, "a", -time.Second)');
});

test('no method of a learner’s struct runs before the program calls it @go', timeout, async () => {
  const body = `
	before := calls
	same := env.Hash(&counted{}) == env.Hash(1)
	fmt.Println(before, same, calls)
	env.Redis.Get(ctx, "key")`;
  const source = `${handlerOf(body)}
var calls int
type counted struct{ Inner inner \`json:",omitzero"\` }
type inner struct{}
func (*counted) MarshalJSON() ([]byte, error) { calls++; return []byte("1"), nil }
func (*counted) UnmarshalJSON([]byte) error { calls++; return nil }
func (inner) MarshalText() ([]byte, error) { calls++; return nil, nil }
func (inner) IsZero() bool { calls++; return false }`;
  const { console } = await judge.run({ kata, language: 'go', source });
  expect(new Set(console.match(/\d+ \w+ \d+/g))).toEqual(new Set(['0 true 1']));
});

const lineOfBody = handlerOf('\n#').split('\n').indexOf('#') + 1;
const verdictOn = (line: string) => judge.grade({ kata, language: 'go', source: handlerOf(`\n${line}`), schedules: 5 });

test('a verdict names the line of a deadlock @go', timeout, async () => {
  const violations = violationsOf(await verdictOn('<-make(chan int)'));
  expect(violations.find(({ invariant }) => invariant === 'never-rejects')).toMatchObject({
    message: expect.stringContaining('deadlock: HandlePayment is blocked (chan receive)') as unknown,
    line: lineOfBody,
  });
});

test('a verdict names the line of a panic after the response @go @full', timeout, async () => {
  const verdict = await verdictOn('time.AfterFunc(time.Minute, func() { panic("late") })');
  expect(verdict).toMatchObject({ kind: 'crashed', error: 'panic: late', line: lineOfBody });
});
