package solution

import (
	"context"

	"dojo/redis"
)

func HandlePayment(
	ctx context.Context, env redis.Env, req redis.Request,
) redis.Response {
	return redis.Response{Status: 503}
}
