package solution

import (
	"context"

	"dojo/redis"
)

// HandlePayment handles one POST /payments.
func HandlePayment(
	ctx context.Context, env redis.Env, req redis.Request,
) redis.Response {
	// key := req.Header.Get("Idempotency-Key")

	return refusal(503, "not written yet")
}

func refusal(status int, reason string) redis.Response {
	body := map[string]string{"error": reason}
	return redis.Response{Status: status, Body: body}
}
