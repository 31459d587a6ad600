// The claim is a lease. The handler retries a failed charge with a growing
// pause, and renews the lease before each try so that it never looks abandoned.
package solution

import (
	"errors"
	"time"

	"dojo/payments"
)

const (
	leaseTerm  = 2 * time.Minute
	maxTries   = 3
	firstPause = 250 * time.Millisecond
)

func HandlePayment(env payments.Env, req payments.Request) payments.Response {
	key := req.Header.Get("Idempotency-Key")
	if key == "" {
		return errNoKey.response()
	}
	l := lease{store: env.Store, key: key, hash: env.Hash(req.Body)}
	if stored, err := l.acquire(); err != nil {
		return responseTo(err)
	} else if stored != nil {
		return *stored
	}
	charge, err := chargeUnder(&l, env.Processor, req.Body)
	resp := payments.Response{Status: 201, Body: charge}
	if err != nil {
		resp = responseTo(err)
	}
	l.end(resp)
	return resp
}

// chargeUnder retries transient failures. That is safe even after a timeout,
// because every try has the same downstream key.
func chargeUnder(
	l *lease, processor payments.Processor, p payments.Payment,
) (payments.Charge, error) {
	for try, pause := 1, firstPause; ; try, pause = try+1, 2*pause {
		charge, err := processor.Charge(p, "charge/"+l.key)
		if !isTransient(err) || try == maxTries {
			return charge, err
		}
		time.Sleep(pause)
		if l.renew() != nil {
			return charge, err
		}
	}
}

func isTransient(err error) bool {
	return errors.Is(err, payments.ErrChargeUnavailable) ||
		errors.Is(err, payments.ErrChargeTimeout)
}

// A lease is one request's hold on a key. The record's CreatedAt is its token:
// a write succeeds only if nobody has changed that since.
type lease struct {
	store     payments.Store
	key, hash string
	token     time.Time
}

// acquire wins the lease, or returns the response that is stored in its place.
func (l *lease) acquire() (*payments.Response, error) {
	l.token = time.Now()
	claim := payments.Record{RequestHash: l.hash, CreatedAt: l.token}
	won, err := l.store.Insert(l.key, claim, payments.KeyTTL)
	if err != nil || won {
		return nil, err
	}
	held, found, err := l.store.Get(l.key)
	switch {
	case err != nil:
		return nil, err
	case found && held.RequestHash != l.hash:
		return nil, errOtherBody
	case held.Response != nil:
		return held.Response, nil
	// Get may answer late, so the age counts only up to a time before it.
	case !found || claim.CreatedAt.Sub(held.CreatedAt) <= leaseTerm:
		return nil, errLeased
	}
	l.token = held.CreatedAt
	return nil, l.renew()
}

// renew starts a new term, unless another request has done so first.
func (l *lease) renew() error {
	claim := payments.Record{RequestHash: l.hash, CreatedAt: time.Now()}
	swapped, err := l.store.CompareAndSwap(l.key, l.token, claim)
	if err != nil {
		return err
	}
	if !swapped {
		return errLeased
	}
	l.token = claim.CreatedAt
	return nil
}

// end stores a final response, and otherwise frees the key. It ignores a
// failure of the store, because the lease then runs out by itself.
func (l *lease) end(resp payments.Response) {
	if resp.Status >= 500 {
		_ = l.store.Delete(l.key)
		return
	}
	_, _ = l.store.CompareAndSwap(l.key, l.token, payments.Record{
		RequestHash: l.hash,
		Status:      payments.Completed,
		Response:    &resp,
		CreatedAt:   l.token,
	})
}

// A statusError is an error that knows how to answer the client.
type statusError struct {
	status int
	reason string
}

var (
	errNoKey     = statusError{400, "Idempotency-Key is missing"}
	errLeased    = statusError{409, "another request holds the key"}
	errOtherBody = statusError{422, "the key was used with another body"}
)

func (e statusError) Error() string { return e.reason }

func (e statusError) response() payments.Response {
	body := map[string]string{"error": e.reason}
	return payments.Response{Status: e.status, Body: body}
}

func responseTo(err error) payments.Response {
	if known, ok := errors.AsType[statusError](err); ok {
		return known.response()
	}
	if errors.Is(err, payments.ErrCardDeclined) {
		return statusError{402, err.Error()}.response()
	}
	return statusError{503, err.Error()}.response()
}

const Schema = `
CREATE TYPE lease_status AS ENUM ('in_progress', 'completed');

CREATE TABLE leases (
	key          text PRIMARY KEY,
	request_hash text NOT NULL,
	status       lease_status NOT NULL,
	response     jsonb,
	created_at   timestamptz NOT NULL
);`

var FailureModes = []payments.FailureMode{
	{
		Fault:         payments.ChargeTimedOutButApplied,
		Response:      201,
		RetryResponse: 201,
		Charges:       1,
		Because:       "The second try gets the first try's charge.",
	},
	{
		Fault:         payments.ChargeUnavailable,
		Response:      503,
		RetryResponse: 201,
		Charges:       1,
		Because:       "After three tries, the key is freed.",
	},
	{
		Fault:         payments.ChargeDeclined,
		Response:      402,
		RetryResponse: 402,
		Charges:       0,
		Because:       "A decline is stored like a success.",
	},
	{
		Fault:         payments.CrashAfterCharge,
		Response:      payments.NoResponse,
		RetryResponse: 409,
		Charges:       1,
		Because:       "The lease has not run out yet.",
	},
}
