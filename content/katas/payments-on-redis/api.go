// Package redis is the contract of payments on Redis: what you declare, and
// what the judge passes to your handler. Its client follows go-redis, but each
// method returns its result and its error directly.
//
// Write one file in package solution that imports "dojo/redis" and declares
//
//	func HandlePayment(
//		ctx context.Context, env redis.Env, req redis.Request,
//	) redis.Response
//
// Each request is a process of its own, and processes share only Redis. A
// mutex or a map in a package variable protects nothing. A killed server runs
// nothing more, not even deferred functions.
//
// include: payments/concurrency
//
// include: payments/imports
package redis

import (
	"context"
	"errors"
	"strings"
	"time"
)

// KeyTTL is how long a key lives.
const KeyTTL = 24 * time.Hour

// Env is what a handler can reach. Any goroutine may use it.
type Env struct {
	Redis     Client
	Processor Processor

	// include: payments/environment
}

// include: payments/request

// The errors that a [Client] returns, besides those of its context and those
// for invalid arguments. Test for them with errors.Is.
var (
	// Nil is no failure. It means that Redis has answered with no value.
	Nil = errors.New("redis: nil")

	// ErrUnavailable may come from any call. A write has then taken effect
	// already or never will. That is this kata's simplification: it may still
	// reach real Redis afterwards.
	ErrUnavailable = errors.New("redis: unavailable")

	// ErrOutOfMemory comes only from Set, SetNX and SetArgs. Nothing changed.
	ErrOutOfMemory = errors.New("redis: out of memory")
)

// KeepTTL, as the ttl of a set, is like the field of that name in [SetArgs].
const KeepTTL time.Duration = -1

// A Client calls one Redis 8.4 primary, which evicts nothing. Keys and values
// must be UTF-8, so encode raw bytes first. Durations count in whole
// milliseconds, rounded up.
//
// Every call is atomic. Calls in flight keep no order, as with a pool of
// connections: a later one may take effect first.
//
// A failover may silently undo the writes of the last second, even acknowledged
// ones: values, deletions and times to live. It happens at most once per
// payment.
//
// Unlike this client, go-redis sends a write again by itself if it loses the
// connection, so there your own write can fail your condition.
type Client interface {
	// Set sets the key, which is gone after ttl. With a ttl of 0, it never
	// expires.
	Set(ctx context.Context, key, value string, ttl time.Duration) error

	// SetNX is like Set, but returns false and changes nothing if the key exists.
	SetNX(ctx context.Context, key, value string, ttl time.Duration) (bool, error)

	// SetArgs returns "OK", or the error [Nil] if the condition did not hold. But
	// see the field Get.
	SetArgs(ctx context.Context, key, value string, a SetArgs) (string, error)

	// Get returns the key's value, or the error [Nil] if the key is missing.
	Get(ctx context.Context, key string) (string, error)

	// Del returns how many keys it deleted: 0 or 1.
	Del(ctx context.Context, key string) (int64, error)

	// DelEx is like Del, but only if the key has exactly the value ifEq.
	DelEx(ctx context.Context, key, ifEq string) (int64, error)

	// PExpire sets the time to live. Zero or less deletes the key. It returns
	// false if the key is missing.
	PExpire(ctx context.Context, key string, ttl time.Duration) (bool, error)

	// PTTL returns the time left. As in go-redis, that is Duration(-1) if the key
	// never expires, and Duration(-2) if it is missing.
	PTTL(ctx context.Context, key string) (time.Duration, error)
}

// SetArgs holds the options of a set. Give at most one of Mode and IfEq, and at
// most one of TTL and KeepTTL. With neither of those, the key never expires.
type SetArgs struct {
	// Mode "NX" sets the key only if it is missing, and "XX" only if it exists.
	Mode string

	// IfEq sets the key only if it exists and has exactly this value. An empty
	// IfEq is no condition.
	IfEq string

	// TTL is the time after which the key is gone. It must not be negative.
	TTL time.Duration

	// KeepTTL keeps the key's time to live, if it has one.
	KeepTTL bool

	// Get returns the old value, whether or not the key was set. If the key was
	// missing, the error is [Nil]. With Mode "NX", that means that you set it.
	Get bool
}

// include: payments/charges
