// One SET claims the key or reads it. It withdraws an uncertain claim, releases, and never takes over.
package solution

import (
	"context"
	"encoding/json"
	"errors"

	"dojo/redis"
)

type entry struct {
	Fingerprint string `json:"fingerprint"`
	// Owner makes the value unique, so IfEq never matches another request's claim.
	Owner    string          `json:"owner,omitempty"`
	Response *redis.Response `json:"response,omitempty"`
}

func (e entry) encode() string {
	text, _ := json.Marshal(e) // Every entry is valid JSON.
	return string(text)
}

func HandlePayment(ctx context.Context, env redis.Env, req redis.Request) redis.Response {
	key := req.Header.Get("Idempotency-Key")
	if key == "" {
		return refusal(400, "Idempotency-Key is missing")
	}
	fingerprint := env.Hash(req.Body)
	claim := entry{Fingerprint: fingerprint, Owner: env.UUID()}.encode()
	release := func() { _, _ = env.Redis.DelEx(ctx, key, claim) }

	found, err := env.Redis.SetArgs(ctx, key, claim, redis.SetArgs{Mode: "NX", Get: true, TTL: redis.KeyTTL})
	// go-redis may resend the write, which then finds its own claim.
	if err == nil && found != claim {
		return answerFrom(found, fingerprint)
	}
	if err != nil && !errors.Is(err, redis.Nil) {
		release() // The claim may have been written.
		return refusal(503, "Redis is unavailable")
	}

	resp := charge(ctx, env, key, req.Body)
	if resp.Status >= 500 {
		release()
		return resp
	}
	// The answer is true even if this write fails.
	completed := entry{Fingerprint: fingerprint, Response: &resp}.encode()
	_, _ = env.Redis.SetArgs(ctx, key, completed, redis.SetArgs{IfEq: claim, KeepTTL: true})
	return resp
}

func answerFrom(value, fingerprint string) redis.Response {
	var theirs entry
	switch err := json.Unmarshal([]byte(value), &theirs); {
	case err != nil:
		return refusal(503, "The stored entry is unreadable")
	case theirs.Fingerprint != fingerprint:
		return refusal(422, "The key was used with another body")
	case theirs.Response == nil:
		return refusal(409, "The payment is in progress")
	}
	return *theirs.Response
}

func charge(ctx context.Context, env redis.Env, key string, payment redis.Payment) redis.Response {
	paid, err := env.Processor.Charge(ctx, payment, key)
	switch {
	case errors.Is(err, redis.ErrCardDeclined):
		return refusal(402, "The card was declined")
	case err != nil:
		return refusal(502, "The charge failed")
	}
	return redis.Response{Status: 201, Body: paid}
}

func refusal(status int, reason string) redis.Response {
	return redis.Response{Status: status, Body: map[string]string{"error": reason}}
}
