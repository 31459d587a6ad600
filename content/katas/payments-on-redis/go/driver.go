// Package driver connects the contract to the shared frames.
package driver

import (
	"cmp"
	"context"
	"math"
	"strings"
	"time"

	"dojo/families/payments"
	"dojo/redis"
	"dojo/remote"
)

var service = remote.Member("redis")

func init() {
	remote.ErrorOf = remote.ByCode(map[string]error{
		"UNAVAILABLE":        redis.ErrUnavailable,
		"OOM":                redis.ErrOutOfMemory,
		"CARD_DECLINED":      redis.ErrCardDeclined,
		"CHARGE_UNAVAILABLE": redis.ErrChargeUnavailable,
		"CHARGE_TIMEOUT":     redis.ErrChargeTimeout,
		"KEY_REUSED":         redis.ErrKeyReused,
	})
	remote.Prepare(redis.Request{}, redis.Response{}, redis.Charge{}, new(string))
}

// HandlePayment takes the learner's function of that name.
func HandlePayment(handle func(context.Context, redis.Env, redis.Request) redis.Response) {
	processor := payments.Processor[redis.Payment, redis.Charge]{}
	payments.Export(handle, redis.Env{Redis: client{}, Processor: processor, Hash: payments.Hash, UUID: payments.UUID})
}

type client struct{}

func (c client) Set(ctx context.Context, key, value string, ttl time.Duration) error {
	_, err := c.SetArgs(ctx, key, value, redis.SetArgs{TTL: ttl})
	return err
}
func (c client) SetNX(ctx context.Context, key, value string, ttl time.Duration) (bool, error) {
	_, err := c.SetArgs(ctx, key, value, redis.SetArgs{Mode: "NX", TTL: ttl})
	if err == redis.Nil {
		return false, nil
	}
	return err == nil, err
}
func (client) SetArgs(ctx context.Context, key, value string, a redis.SetArgs) (string, error) {
	options := remote.Object{"GET": a.Get, "IFEQ": remote.IfSet(a.IfEq), "KEEPTTL": a.KeepTTL || a.TTL == redis.KeepTTL}
	options[strings.ToUpper(a.Mode)] = remote.IfSet(a.Mode != "")
	if a.TTL != redis.KeepTTL {
		options["PX"] = remote.IfSet(millis(a.TTL))
	}
	return orNil(remote.Await[*string](ctx, service, "set", key, value, options))
}
func (client) Get(ctx context.Context, key string) (string, error) {
	return orNil(remote.Await[*string](ctx, service, "get", key))
}
func (client) Del(ctx context.Context, key string) (int64, error) {
	return remote.Await[int64](ctx, service, "del", key)
}
func (client) DelEx(ctx context.Context, key, ifEq string) (int64, error) {
	return remote.Await[int64](ctx, service, "delex", key, remote.Object{"IFEQ": ifEq})
}
func (client) PExpire(ctx context.Context, key string, ttl time.Duration) (bool, error) {
	found, err := remote.Await[int](ctx, service, "pexpire", key, millis(ttl))
	return found == 1, err
}
func (client) PTTL(ctx context.Context, key string) (time.Duration, error) {
	left, err := remote.Await[time.Duration](ctx, service, "pttl", key)
	if left > 0 {
		left *= time.Millisecond
	}
	return left, err
}

func millis(d time.Duration) int64 { return int64(math.Ceil(float64(d) / 1e6)) }

func orNil(reply *string, err error) (string, error) {
	if reply == nil {
		return "", cmp.Or(err, redis.Nil)
	}
	return *reply, nil
}
