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
// Use goroutines, channels, sync, context and time as usual. Time is virtual,
// and stands still while your code runs. All servers' clocks agree. Goroutines
// take turns on one thread, so the judge finds no data races.
//
// A call blocks for up to 30 seconds, but returns ctx.Err() as soon as its
// context is done. If that was before the call, nothing is sent. Otherwise the
// call may still take effect. The judge never cancels HandlePayment's context.
// A slow call has not failed, so a deadline of your own must leave each call
// more than its 30 seconds.
//
// The only other packages are bytes, cmp, container/heap, container/list,
// container/ring, context, crypto/sha256, encoding/base64, encoding/binary,
// encoding/hex, encoding/json, errors, fmt, hash/fnv, io, iter, log, maps,
// math, math/bits, math/rand, math/rand/v2, slices, sort, strconv, strings,
// sync, sync/atomic, time, unicode and unicode/utf8. To debug, use fmt.Println.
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

	// Hash returns the SHA-256 of v's JSON as 64 hex digits. The order of
	// fields does not matter. It panics if encoding/json cannot marshal v.
	Hash func(v any) string

	// UUID returns a new id on every call.
	UUID func() string
}

// A Request is one POST /payments.
type Request struct {
	Header Header  `json:"headers"`
	Body   Payment `json:"body"`
}

// Header maps lower-case names, such as "idempotency-key", to their values.
type Header map[string]string

// Get returns the header with that name in any case, or "" if there is none.
func (h Header) Get(name string) string { return h[strings.ToLower(name)] }

// A Payment is a request's body.
type Payment struct {
	Amount    int64  `json:"amount"` // in cents
	Currency  string `json:"currency"`
	CardToken string `json:"card_token"`
}

// A Response is what the client receives.
type Response struct {
	Status int `json:"status"`

	// Body is anything that encoding/json can marshal, such as a [Charge], a map
	// or a json.RawMessage. Unexported fields are left out.
	Body any `json:"body"`
}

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

// The errors that a [Processor] returns, besides those of its context. Test for
// them with errors.Is.
var (
	// ErrCardDeclined is final. No money moved.
	ErrCardDeclined = errors.New("payments: card declined")

	// ErrChargeUnavailable means that no money moved.
	ErrChargeUnavailable = errors.New("payments: processor unavailable")

	// ErrChargeTimeout means that the money has moved already or never will.
	// That is this kata's simplification: a real processor may still charge
	// afterwards.
	ErrChargeTimeout = errors.New("payments: processor timed out")

	// ErrKeyReused means that the key was used with another amount, currency or
	// card.
	ErrKeyReused = errors.New("payments: key used for another charge")
)

// A Processor is the downstream service that moves money.
type Processor interface {
	// Charge charges the card. For 24 hours, a repeat with the same
	// idempotencyKey gets the first charge or decline, and moves no money. An
	// empty idempotencyKey counts as none.
	Charge(ctx context.Context, p Payment, idempotencyKey string) (Charge, error)
}

// A Charge is money that moved.
type Charge struct {
	ID       string `json:"id"`
	Amount   int64  `json:"amount"`
	Currency string `json:"currency"`
}
