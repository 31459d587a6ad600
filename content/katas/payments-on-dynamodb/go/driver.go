// Package driver connects the contract to the shared frames.
package driver

import (
	"context"

	"dojo/dynamodb"
	"dojo/families/payments"
	"dojo/remote"
)

var service = remote.Member("table")

func init() {
	remote.Errors["ThrottlingException"] = dynamodb.ErrThrottled
	remote.Errors["TimeoutError"] = dynamodb.ErrTableTimeout
	payments.SetErrors(dynamodb.ErrCardDeclined, dynamodb.ErrChargeUnavailable, dynamodb.ErrChargeTimeout, dynamodb.ErrKeyReused)
	remote.ErrorOf = func(rejection remote.Rejection) error {
		if rejection.Code == "ConditionalCheckFailedException" {
			return remote.Decode[*dynamodb.ConditionalCheckFailedException](rejection.JSON)
		}
		return nil
	}
}

// HandlePayment takes the learner's function of that name.
func HandlePayment(handle func(context.Context, dynamodb.Env, dynamodb.Request) dynamodb.Response) {
	processor := payments.Processor[dynamodb.Payment, dynamodb.Charge]{}
	payments.Export(handle, dynamodb.Env{Table: table{}, Processor: processor, Hash: payments.Hash, UUID: payments.UUID})
}

type table struct{}

func (table) GetItem(ctx context.Context, in *dynamodb.GetItemInput) (dynamodb.Item, error) {
	return remote.Await[dynamodb.Item](ctx, service, "getItem", in.Key, remote.Object{"consistentRead": in.ConsistentRead})
}
func (table) PutItem(ctx context.Context, in *dynamodb.PutItemInput) error {
	return remote.Do(ctx, service, "putItem", in.Item, remote.Object{"condition": in.Condition})
}
func (table) UpdateItem(ctx context.Context, in *dynamodb.UpdateItemInput) (dynamodb.Item, error) {
	changes := remote.Object{"set": in.Set, "remove": in.Remove}
	return remote.Await[dynamodb.Item](ctx, service, "updateItem", in.Key, changes, remote.Object{"condition": in.Condition})
}
func (table) DeleteItem(ctx context.Context, in *dynamodb.DeleteItemInput) error {
	return remote.Do(ctx, service, "deleteItem", in.Key, remote.Object{"condition": in.Condition})
}
