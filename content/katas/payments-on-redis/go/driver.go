// Package driver connects the contract to the shared frames.
package driver

import (
	"context"
	"strings"
	"time"

	"dojo/families/payments"
	"dojo/redis"
	"dojo/remote"
)

func init() {
	remote.Errors["UNAVAILABLE"] = redis.ErrUnavailable
	remote.Errors["OOM"] = redis.ErrOutOfMemory
	payments.SetErrors(redis.ErrCardDeclined, redis.ErrChargeUnavailable, redis.ErrChargeTimeout, redis.ErrKeyReused)
}

// HandlePayment takes the learner's function of that name.
func HandlePayment(handle func(context.Context, redis.Env, redis.Request) redis.Response) {
	store := client{remote.Member("redis")}
	processor := payments.Processor[redis.Payment, redis.Charge]{}
	payments.Export(handle, redis.Env{Redis: store, Processor: processor, Hash: payments.Hash, UUID: payments.UUID})
}

type client struct{ remote.Holder }

func (c client) Set(ctx context.Context, key, value string, ttl time.Duration) error {
	return remote.Do(ctx, c.Holder, "set", key, value, optionsOf(redis.SetArgs{TTL: ttl}))
}
func (c client) SetNX(ctx context.Context, key, value string, ttl time.Duration) (bool, error) {
	reply, err := remote.Await[string](ctx, c.Holder, "set", key, value, optionsOf(redis.SetArgs{Mode: "NX", TTL: ttl}))
	return reply == "OK", err
}
func (c client) SetArgs(ctx context.Context, key, value string, a redis.SetArgs) (string, error) {
	return remote.Require[string](ctx, redis.Nil, c.Holder, "set", key, value, optionsOf(a))
}
func (c client) Get(ctx context.Context, key string) (string, error) {
	return remote.Require[string](ctx, redis.Nil, c.Holder, "get", key)
}
func (c client) Del(ctx context.Context, key string) (int64, error) {
	return remote.Await[int64](ctx, c.Holder, "del", key)
}
func (c client) DelEx(ctx context.Context, key, ifEq string) (int64, error) {
	return remote.Await[int64](ctx, c.Holder, "delex", key, remote.Object{"IFEQ": ifEq})
}
func (c client) PExpire(ctx context.Context, key string, ttl time.Duration) (bool, error) {
	found, err := remote.Await[int](ctx, c.Holder, "pexpire", key, remote.Milliseconds(ttl))
	return found == 1, err
}
func (c client) PTTL(ctx context.Context, key string) (time.Duration, error) {
	left, err := remote.Await[time.Duration](ctx, c.Holder, "pttl", key)
	if left < 0 {
		left /= time.Millisecond // -1 and -2 have no unit.
	}
	return left, err
}

func optionsOf(a redis.SetArgs) remote.Object {
	options := remote.Object{"GET": a.Get, "IFEQ": remote.IfSet(a.IfEq), "KEEPTTL": a.KeepTTL || a.TTL == redis.KeepTTL}
	options[strings.ToUpper(a.Mode)] = remote.IfSet(a.Mode != "")
	options["PX"] = remote.IfSet(remote.Milliseconds(a.TTL)) // redis.KeepTTL rounds to 0.
	return options
}
