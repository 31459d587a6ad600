// A duplicate in flight is refused, a transient failure releases the key, and
// a claim that a crash left behind is taken over.
package solution

import (
	"errors"
	"time"

	"dojo/payments"
)

// abandonedAfter is longer than any living handler holds a claim.
const abandonedAfter = 2 * time.Minute

var (
	errInFlight  = errors.New("the first request is still in flight")
	errOtherBody = errors.New("the key was used with another body")
)

func HandlePayment(env payments.Env, req payments.Request) payments.Response {
	key := req.Header.Get("Idempotency-Key")
	if key == "" {
		return refusal(400, "Idempotency-Key is missing")
	}
	mine := payments.Record{
		RequestHash: env.Hash(req.Body),
		CreatedAt:   time.Now(),
	}
	earlier, err := claim(env.Store, key, mine)
	switch {
	case errors.Is(err, errInFlight):
		return refusal(409, "In progress")
	case errors.Is(err, errOtherBody):
		return refusal(422, "Key reused")
	case err != nil:
		return refusal(503, "The store is unavailable, try again")
	case earlier != nil:
		return *earlier
	}
	resp := charge(env.Processor, key, req.Body)
	// Answer even if this fails: only we know the outcome.
	_ = settle(env.Store, key, mine, resp)
	return resp
}

// claim wins the key, or returns the response that is stored under it.
func claim(
	store payments.Store, key string, mine payments.Record,
) (*payments.Response, error) {
	inserted, err := store.Insert(key, mine, payments.KeyTTL)
	if err != nil || inserted {
		return nil, err
	}
	theirs, found, err := store.Get(key)
	switch {
	case err != nil:
		return nil, err
	case !found:
		return nil, errInFlight
	case theirs.RequestHash != mine.RequestHash:
		return nil, errOtherBody
	case theirs.Status == payments.Completed:
		return theirs.Response, nil
	// Get may answer late, so the age counts only up to a time before it.
	case mine.CreatedAt.Sub(theirs.CreatedAt) <= abandonedAfter:
		return nil, errInFlight
	}
	swapped, err := store.CompareAndSwap(key, theirs.CreatedAt, mine)
	if err != nil || swapped {
		return nil, err
	}
	return nil, errInFlight
}

func charge(
	processor payments.Processor, key string, p payments.Payment,
) payments.Response {
	paid, err := processor.Charge(p, key)
	switch {
	case err == nil:
		return payments.Response{Status: 201, Body: paid}
	case errors.Is(err, payments.ErrCardDeclined):
		return refusal(402, "Card declined")
	case errors.Is(err, payments.ErrChargeTimeout):
		return refusal(504, "The outcome is unknown, try again")
	default:
		return refusal(503, "The processor is unavailable, try again")
	}
}

// settle stores a final response, and releases the key after a transient one.
func settle(
	store payments.Store, key string, mine payments.Record,
	resp payments.Response,
) error {
	if resp.Status >= 500 {
		return store.Delete(key)
	}
	mine.Status, mine.Response = payments.Completed, &resp
	_, err := store.CompareAndSwap(key, mine.CreatedAt, mine)
	return err
}

func refusal(status int, reason string) payments.Response {
	body := map[string]string{"error": reason}
	return payments.Response{Status: status, Body: body}
}

const Schema = `
CREATE TABLE idempotency_keys (
	idempotency_key text PRIMARY KEY,
	request_hash    text NOT NULL,
	status          text NOT NULL,
	response        jsonb,
	created_at      timestamptz NOT NULL DEFAULT now(),
	CHECK (status IN ('in_progress', 'completed'))
);`

var FailureModes = []payments.FailureMode{
	{
		Fault:         payments.ResponseLostToClient,
		Response:      payments.NoResponse,
		RetryResponse: 201,
		Charges:       1,
		Because:       "The stored answer is replayed.",
	},
	{
		Fault:         payments.CrashAfterCharge,
		Response:      payments.NoResponse,
		RetryResponse: 409,
		Charges:       1,
		Because:       "The claim stays until it is stale.",
	},
	{
		Fault:         payments.ChargeTimedOutButApplied,
		Response:      504,
		RetryResponse: 201,
		Charges:       1,
		Because:       "The retry uses the same downstream key.",
	},
	{
		Fault:         payments.StoreUnavailableOnFirstCall,
		Response:      503,
		RetryResponse: 201,
		Charges:       1,
		Because:       "Nothing is charged without a claim.",
	},
	{
		Fault:         payments.StoreUnavailableAfterCharge,
		Response:      201,
		RetryResponse: 409,
		Charges:       1,
		Because:       "The claim still keeps the key.",
	},
}
