// Package driver connects the contract to the shared frames.
package driver

import (
	"context"

	"dojo/dynamodb"
	"dojo/remote"
)

var service = remote.Member("table")

func init() {
	known := map[string]error{
		"ThrottlingException": dynamodb.ErrThrottled,
		"TimeoutError":        dynamodb.ErrTableTimeout,
		"CARD_DECLINED":       dynamodb.ErrCardDeclined,
		"CHARGE_UNAVAILABLE":  dynamodb.ErrChargeUnavailable,
		"CHARGE_TIMEOUT":      dynamodb.ErrChargeTimeout,
		"KEY_REUSED":          dynamodb.ErrKeyReused,
	}
	remote.ErrorOf = func(rejection remote.Rejection) error {
		if rejection.Code == "ConditionalCheckFailedException" {
			return remote.Decode[*dynamodb.ConditionalCheckFailedException](rejection.JSON)
		}
		return known[rejection.Code]
	}
	remote.Prepare(dynamodb.Request{}, dynamodb.Response{}, dynamodb.Charge{}, &dynamodb.ConditionalCheckFailedException{})
	remote.Prepare(dynamodb.Name(""), []dynamodb.Condition{}, options{}, changes{})
}

// HandlePayment takes the learner's function of that name.
func HandlePayment(handle func(context.Context, dynamodb.Env, dynamodb.Request) dynamodb.Response) {
	env := dynamodb.Env{Table: table{}, Processor: processor{}}
	env.Hash = func(v any) string { return remote.Ask[string](remote.Environment, "hash", v) }
	env.UUID = func() string { return remote.Ask[string](remote.Environment, "uuid") }
	remote.Awaited("handlePayment", func(given remote.Arguments) any {
		var request dynamodb.Request
		given.Into(&request)
		return handle(context.Background(), env, request)
	})
}

type processor struct{}

func (processor) Charge(ctx context.Context, p dynamodb.Payment, idempotencyKey string) (dynamodb.Charge, error) {
	charge := remote.Object{"amount": p.Amount, "currency": p.Currency, "cardToken": p.CardToken}
	if idempotencyKey != "" {
		charge["idempotencyKey"] = idempotencyKey
	}
	return remote.Await[dynamodb.Charge](ctx, remote.Member("charges"), "create", charge)
}

type options struct {
	Condition dynamodb.Condition `json:"condition,omitzero"`
}

type changes struct {
	Set    dynamodb.Item `json:"set,omitempty"`
	Remove []string      `json:"remove,omitempty"`
}

type table struct{}

func (table) GetItem(ctx context.Context, in *dynamodb.GetItemInput) (dynamodb.Item, error) {
	return remote.Await[dynamodb.Item](ctx, service, "getItem", in.Key, remote.Object{"consistentRead": in.ConsistentRead})
}
func (table) PutItem(ctx context.Context, in *dynamodb.PutItemInput) error {
	return remote.Do(ctx, service, "putItem", in.Item, options{in.Condition})
}
func (table) UpdateItem(ctx context.Context, in *dynamodb.UpdateItemInput) (dynamodb.Item, error) {
	return remote.Await[dynamodb.Item](ctx, service, "updateItem", in.Key, changes{in.Set, in.Remove}, options{in.Condition})
}
func (table) DeleteItem(ctx context.Context, in *dynamodb.DeleteItemInput) error {
	return remote.Do(ctx, service, "deleteItem", in.Key, options{in.Condition})
}
