// Package payments is what the drivers of payments on a real store share. Each contract has its own types, so these
// are generic.
package payments

import (
	"context"

	"dojo/remote"
)

// Export takes the learner's handler.
func Export[Env, Request, Response any](handle func(context.Context, Env, Request) Response, env Env) {
	remote.Awaited("handlePayment", func(given remote.Arguments) any {
		var request Request
		given.Into(&request)
		return handle(context.Background(), env, request)
	})
}

// Hash is the environment's function of that name.
func Hash(v any) string { return remote.Ask[string](remote.Environment, "hash", v) }

// UUID is the environment's function of that name.
func UUID() string { return remote.Ask[string](remote.Environment, "uuid") }

// SetErrors takes the contract's errors of a processor.
func SetErrors(declined, unavailable, timeout, keyReused error) {
	remote.Errors["CARD_DECLINED"] = declined
	remote.Errors["CHARGE_UNAVAILABLE"] = unavailable
	remote.Errors["CHARGE_TIMEOUT"] = timeout
	remote.Errors["KEY_REUSED"] = keyReused
}

type payment = struct {
	Amount    int64  `json:"amount"`
	Currency  string `json:"currency"`
	CardToken string `json:"card_token"`
}

// Processor implements a contract's interface of that name.
type Processor[Payment ~payment, Charge any] struct{}

// Charge takes an empty key as none.
func (Processor[Payment, Charge]) Charge(ctx context.Context, given Payment, key string) (Charge, error) {
	p := payment(given)
	charge := remote.Object{"amount": p.Amount, "currency": p.Currency, "cardToken": p.CardToken, "idempotencyKey": remote.IfSet(key)}
	return remote.Await[Charge](ctx, remote.Member("charges"), "create", charge)
}
