// One put claims the key or returns its item. It withdraws an uncertain claim, releases, and never takes over.
package solution

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"dojo/dynamodb"
)

// A day, and a minute for the claim to reach the table.
const life = dynamodb.KeyTTL + time.Minute

func HandlePayment(ctx context.Context, env dynamodb.Env, req dynamodb.Request) dynamodb.Response {
	key := req.Header.Get("Idempotency-Key")
	if key == "" {
		return refusal(400, "Idempotency-Key is missing")
	}
	now := time.Now()
	fingerprint := env.Hash(req.Body)
	owner := env.UUID()
	item := dynamodb.Item{"pk": key, "fingerprint": fingerprint, "owner": owner, "expiresAt": now.Add(life).Unix()}
	free := dynamodb.Name("pk").AttributeNotExists().Or(dynamodb.Name("expiresAt").LessThanEqual(now.Unix()))
	mine := dynamodb.Name("owner").Equal(owner)
	release := func() { _ = env.Table.DeleteItem(ctx, &dynamodb.DeleteItemInput{Key: key, Condition: mine}) }

	err := env.Table.PutItem(ctx, &dynamodb.PutItemInput{Item: item, Condition: free})
	var failed *dynamodb.ConditionalCheckFailedException
	if errors.As(err, &failed) {
		// A put that arrives twice finds its own item.
		if failed.Item.String("owner") != owner {
			return answerFrom(failed.Item, fingerprint)
		}
	} else if err != nil {
		release() // The claim may have been written.
		return refusal(503, "The table is unavailable")
	}

	resp := charge(ctx, env, key, req.Body)
	if resp.Status >= 500 {
		release()
		return resp
	}
	body, _ := json.Marshal(resp.Body) // Every body is valid JSON.
	item["status"] = resp.Status
	item["body"] = string(body)
	// The answer is true even if this write fails.
	_ = env.Table.PutItem(ctx, &dynamodb.PutItemInput{Item: item, Condition: mine})
	return resp
}

func answerFrom(item dynamodb.Item, fingerprint string) dynamodb.Response {
	switch {
	case item.String("fingerprint") != fingerprint:
		return refusal(422, "The key was used with another body")
	case item.Int("status") == 0:
		return refusal(409, "The payment is in progress")
	}
	return dynamodb.Response{Status: int(item.Int("status")), Body: json.RawMessage(item.String("body"))}
}

func charge(ctx context.Context, env dynamodb.Env, key string, payment dynamodb.Payment) dynamodb.Response {
	paid, err := env.Processor.Charge(ctx, payment, key)
	switch {
	case errors.Is(err, dynamodb.ErrCardDeclined):
		return refusal(402, "The card was declined")
	case err != nil:
		return refusal(502, "The charge failed")
	}
	return dynamodb.Response{Status: 201, Body: paid}
}

func refusal(status int, reason string) dynamodb.Response {
	return dynamodb.Response{Status: status, Body: map[string]string{"error": reason}}
}
