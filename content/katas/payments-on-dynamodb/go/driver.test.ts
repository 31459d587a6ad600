// @slow
/** What a learner who writes Go gets from the contract. The content test judges the solution and the mutants. */
import { expect, test } from 'vitest';
import { oddKey, tourOf } from '#content/families/payments/suite/testing/tour.ts';

const kata = 'payments-on-dynamodb';
const timeout = { timeout: 120_000 };

const source = `package solution

import (
	"context"
	"errors"
	"fmt"

	"dojo/dynamodb"
)

func HandlePayment(ctx context.Context, env dynamodb.Env, req dynamodb.Request) dynamodb.Response {
	key := req.Header.Get("Idempotency-Key")
	t, n := env.Table, dynamodb.Name("n")
	show := func(err error) {
		failed, _ := errors.AsType[*dynamodb.ConditionalCheckFailedException](err)
		fmt.Println(failed.Item == nil, failed.Item, failed)
	}
	fmt.Println(t.GetItem(ctx, &dynamodb.GetItemInput{Key: "k"}))
	fmt.Println(t.GetItem(ctx, &dynamodb.GetItemInput{Key: "k"}))
	show(t.DeleteItem(ctx, &dynamodb.DeleteItemInput{Key: "k", Condition: n.AttributeExists()}))
	own := dynamodb.Item{"pk": "k", "n": 2, "old": true}
	fmt.Println(own.Int("n"), t.PutItem(ctx, &dynamodb.PutItemInput{Item: own, Condition: n.AttributeNotExists()}))
	fmt.Println(t.GetItem(ctx, &dynamodb.GetItemInput{Key: "k"}))
	item, _ := t.GetItem(ctx, &dynamodb.GetItemInput{Key: "k", ConsistentRead: true})
	fmt.Println(item.String("pk"), item.Int("n"), item.Float("n"), item.Bool("old"), item.Int("pk"), item.Bool("n"))
	holds := n.Equal(2).And(n.NotEqual(3), n.LessThanEqual(2), n.GreaterThanEqual(2), n.LessThan(3), n.GreaterThan(1))
	holds = holds.And(n.LessThan(2).Or(n.GreaterThan(2)).Not())
	update := dynamodb.UpdateItemInput{Key: "k", Set: dynamodb.Item{"n": 2.5}, Remove: []string{"old"}, Condition: holds}
	fmt.Println(t.UpdateItem(ctx, &update))
	show(t.PutItem(ctx, &dynamodb.PutItemInput{Item: own, Condition: holds}))
	fmt.Println(t.DeleteItem(ctx, &dynamodb.DeleteItemInput{Key: "k", Condition: holds.Or(n.AttributeExists())}))
	item, _ = t.UpdateItem(ctx, &dynamodb.UpdateItemInput{Key: key})
	fmt.Println(item.String("pk"))
	for _, downstream := range []string{"", "", "", key} {
		fmt.Println(env.Processor.Charge(ctx, req.Body, downstream))
	}
	fmt.Println(env.Processor.Charge(ctx, dynamodb.Payment{Amount: 1, Currency: "EUR", CardToken: "tok"}, key))
	fmt.Println(len(env.Hash(req.Body)), env.UUID() != env.UUID())
	t.PutItem(ctx, &dynamodb.PutItemInput{Item: dynamodb.Item{"pk": key, "body": nil}})
	return dynamodb.Response{Status: 503}
}`;

test('a program can use all of the contract, and a bad call is reported in Go’s words @go', timeout, async () => {
  const { printed, misuse } = await tourOf({ kata, language: 'go', source }, { kind: 'stale-reads', writes: 1 });
  expect(printed).toEqual([
    'map[] dynamodb: throttled',
    'map[] dynamodb: timed out',
    'true map[] dynamodb: the condition did not hold',
    '2 <nil>',
    'map[] <nil>',
    'k 2 2 true 0 false',
    'map[n:2.5 pk:k] <nil>',
    'false map[n:2.5 pk:k] dynamodb: the condition did not hold',
    '<nil>',
    oddKey,
    '{ 0 } payments: processor unavailable',
    '{ 0 } payments: processor timed out',
    '{ 0 } payments: card declined',
    '{ch_1 1999 EUR} <nil>',
    '{ 0 } payments: key used for another charge',
    '64 true',
  ]);
  expect(misuse.message).toContain(
    'its attribute "body" is nil, not a string, a number or a bool; the signature is PutItem(ctx, &PutItemInput{',
  );
  expect(misuse.line).toBe('t.PutItem(ctx, &dynamodb.PutItemInput{Item: dynamodb.Item{"pk": key, "body": nil}})');
});
