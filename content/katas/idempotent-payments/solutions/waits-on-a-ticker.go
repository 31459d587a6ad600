// A duplicate polls for the first request's answer until its context ends.
// Every outcome is stored, even a timeout, so a key is never charged again.
package solution

import (
	"context"
	"errors"
	"fmt"
	"time"

	"dojo/payments"
)

const (
	// patience bounds the wait, because the first request may have been killed.
	patience  = 10 * time.Second
	pollEvery = time.Second
)

var errOtherBody = errors.New("the key was used with another body")

func HandlePayment(env payments.Env, req payments.Request) payments.Response {
	key := req.Header.Get("Idempotency-Key")
	if key == "" {
		return problem(400, errors.New("the request has no Idempotency-Key"))
	}
	record := payments.Record{
		RequestHash: env.Hash(req.Body),
		CreatedAt:   time.Now(),
	}
	inserted, err := env.Store.Insert(key, record, payments.KeyTTL)
	if err != nil {
		return failure(fmt.Errorf("claiming the key: %w", err))
	}
	if !inserted {
		return follow(env.Store, key, record.RequestHash)
	}
	resp := pay(env, key, req.Body)
	record.Status, record.Response = payments.Completed, &resp
	if _, err := env.Store.Update(key, record); err != nil {
		return failure(fmt.Errorf("storing the answer: %w", err))
	}
	return resp
}

// follow repeats the answer of the request that holds the key.
func follow(store payments.Store, key, hash string) payments.Response {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	ticker := time.NewTicker(pollEvery)
	defer ticker.Stop()
	for {
		record, found, err := store.Get(key)
		switch {
		case err != nil:
			return failure(fmt.Errorf("reading the record: %w", err))
		case found && record.RequestHash != hash:
			return failure(errOtherBody)
		case record.Status == payments.Completed:
			return *record.Response
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return failure(fmt.Errorf("awaiting the answer: %w", ctx.Err()))
		}
	}
}

func pay(env payments.Env, key string, p payments.Payment) payments.Response {
	charge, err := env.Processor.Charge(p, key)
	if err != nil {
		return failure(fmt.Errorf("charging the card: %w", err))
	}
	return payments.Response{Status: 201, Body: charge}
}

// failure is the one place where an error becomes a status.
func failure(err error) payments.Response {
	switch {
	case errors.Is(err, payments.ErrCardDeclined):
		return problem(402, err)
	case errors.Is(err, context.DeadlineExceeded):
		return problem(409, err)
	case errors.Is(err, errOtherBody):
		return problem(422, err)
	case errors.Is(err, payments.ErrChargeTimeout):
		return problem(504, err)
	default:
		return problem(503, err)
	}
}

// details is an error's body, after RFC 9457.
type details struct {
	Detail string `json:"detail"`
}

func problem(status int, err error) payments.Response {
	return payments.Response{Status: status, Body: details{err.Error()}}
}

const Schema = `
CREATE TABLE payment_keys (
	key             varchar(255) PRIMARY KEY,
	fingerprint     char(64) NOT NULL,
	state           text NOT NULL,
	response_status integer,
	response_body   jsonb,
	created_at      timestamptz NOT NULL
);`

var FailureModes = []payments.FailureMode{
	{
		Fault:         payments.DuplicateWhileInFlight,
		Response:      201,
		RetryResponse: 201,
		Charges:       1,
		Because:       "The duplicate waits for the first answer.",
	},
	{
		Fault:         payments.CrashBeforeCharge,
		Response:      payments.NoResponse,
		RetryResponse: 409,
		Charges:       0,
		Because:       "The retry waits in vain, and never charges.",
	},
	{
		Fault:         payments.ChargeTimedOutButApplied,
		Response:      504,
		RetryResponse: 504,
		Charges:       1,
		Because:       "The timeout is stored like any other answer.",
	},
	{
		Fault:         payments.KeyReusedWithAnotherBody,
		Response:      201,
		RetryResponse: 422,
		Charges:       1,
		Because:       "The hashes differ.",
	},
}
