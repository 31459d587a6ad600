package solution

import (
	"dojo/payments"
)

// HandlePayment handles one POST /payments, in under 30 lines.
func HandlePayment(env payments.Env, req payments.Request) payments.Response {
	// key := req.Header.Get("Idempotency-Key")

	panic("HandlePayment is not written yet")
}

func refusal(status int, reason string) payments.Response {
	body := map[string]string{"error": reason}
	return payments.Response{Status: status, Body: body}
}

// Schema is a CREATE TABLE statement with the columns key, request_hash,
// status, response and created_at.
const Schema = `

`

// FailureModes says what your handler does under at least four different
// faults.
var FailureModes = []payments.FailureMode{
	// {
	// 	Fault:         payments.ResponseLostToClient,
	// 	Response:      payments.NoResponse,
	// 	RetryResponse: 201,
	// 	Charges:       1,
	// 	Because:       "…",
	// },
}
