package solution

import (
	"context"

	"dojo/dynamodb"
)

// HandlePayment handles one POST /payments.
func HandlePayment(
	ctx context.Context, env dynamodb.Env, req dynamodb.Request,
) dynamodb.Response {
	// key := req.Header.Get("Idempotency-Key")

	return refusal(503, "not written yet")
}

func refusal(status int, reason string) dynamodb.Response {
	body := map[string]string{"error": reason}
	return dynamodb.Response{Status: status, Body: body}
}
