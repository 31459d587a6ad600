package solution

import (
	"context"

	"dojo/dynamodb"
)

func HandlePayment(
	ctx context.Context, env dynamodb.Env, req dynamodb.Request,
) dynamodb.Response {
	return dynamodb.Response{Status: 503}
}
