// Package dynamodb is the contract of payments on DynamoDB: what you declare,
// and what the judge passes to your handler. Its table follows the AWS SDK and
// its expression builder, but with plain values.
//
// Write one file in package solution that imports "dojo/dynamodb" and declares
//
//	func HandlePayment(
//		ctx context.Context, env dynamodb.Env, req dynamodb.Request,
//	) dynamodb.Response
//
// Each request is a process of its own, and processes share only the table. A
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
package dynamodb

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
	Table     Table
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

// An Item maps attributes' names to strings, numbers and bools. "pk" is the
// table's key: any text of 1 to 2,048 bytes.
//
// Store anything else, nil included, as JSON in a string. An item travels as
// JSON too, so a []byte arrives as base64, and a string must be UTF-8. Numbers
// come back as float64, which holds a UnixMilli exactly, but not a UnixNano.
type Item map[string]any

// String returns the attribute, or "" if it is missing or not a string.
func (i Item) String(name string) string {
	text, _ := i[name].(string)
	return text
}

// Bool returns the attribute, or false if it is missing or not a bool.
func (i Item) Bool(name string) bool { return i[name] == true }

// Int is like Float, but drops any fraction.
func (i Item) Int(name string) int64 { return int64(i.Float(name)) }

// Float returns the attribute, or 0 unless it is a float64, an int64 or an int.
func (i Item) Float(name string) float64 {
	switch number := i[name].(type) {
	case float64:
		return number
	case int64:
		return float64(number)
	case int:
		return float64(number)
	}
	return 0
}

// The errors that a [Table] returns, besides a failed condition, those of its
// context and those for invalid arguments. Test for them with errors.Is.
var (
	// ErrThrottled means that the table is overloaded. Nothing changed.
	ErrThrottled = errors.New("dynamodb: throttled")

	// ErrTableTimeout means that no answer came. A write has taken effect already
	// or never will. That is this kata's simplification: it may still reach real
	// DynamoDB afterwards.
	ErrTableTimeout = errors.New("dynamodb: timed out")
)

// A ConditionalCheckFailedException says that the condition did not hold, and
// that this attempt changed nothing. Test for it with errors.As:
//
//	var failed *dynamodb.ConditionalCheckFailedException
//	if errors.As(err, &failed) { … }
type ConditionalCheckFailedException struct {
	// Item is the current item, or nil if there is none. Real DynamoDB sends it
	// only on request.
	Item Item
}

func (*ConditionalCheckFailedException) Error() string {
	return "dynamodb: the condition did not hold"
}

// A Table is the one table that all servers share.
//
// Its time to live is the attribute "expiresAt", in seconds since the epoch. An
// item is deleted up to 48 hours after that time. Until then, reads and
// conditions still see it. Without a number there, it stays for ever. Real
// DynamoDB also ignores a time over five years ago; this table does not.
//
// If the SDK hears nothing, it may send a write again by itself. You get only
// the last attempt's answer, so your own write can fail your condition.
//
// Calls in flight keep no order: a later one may take effect first.
type Table interface {
	// GetItem returns the item, or nil if there is none.
	GetItem(ctx context.Context, in *GetItemInput) (Item, error)

	// PutItem creates the item, or replaces all of it.
	PutItem(ctx context.Context, in *PutItemInput) error

	// UpdateItem sets and removes attributes other than "pk", and returns the new
	// item. If the item is missing and the condition holds, it creates one with
	// only these attributes.
	UpdateItem(ctx context.Context, in *UpdateItemInput) (Item, error)

	// DeleteItem removes the item. A missing item is no error, unless the
	// condition needs one.
	DeleteItem(ctx context.Context, in *DeleteItemInput) error
}

// GetItemInput holds the arguments of [Table.GetItem].
type GetItemInput struct {
	Key string // the item's "pk"

	// Without ConsistentRead, a read may miss the writes of the last 2 seconds.
	ConsistentRead bool
}

// PutItemInput holds the arguments of [Table.PutItem].
type PutItemInput struct {
	Item      Item
	Condition Condition
}

// UpdateItemInput holds the arguments of [Table.UpdateItem].
type UpdateItemInput struct {
	Key       string // the item's "pk"
	Set       Item
	Remove    []string
	Condition Condition
}

// DeleteItemInput holds the arguments of [Table.DeleteItem].
type DeleteItemInput struct {
	Key       string // the item's "pk"
	Condition Condition
}

// A Condition is a condition expression, or nil for none. Begin with [Name]:
//
//	Name("pk").AttributeNotExists().Or(Name("version").LessThan(3))
type Condition map[string]any

// And returns a condition that holds if c and all the others do.
func (c Condition) And(others ...Condition) Condition {
	return Condition{"and": append([]Condition{c}, others...)}
}

// Or returns a condition that holds if c or any of the others does.
func (c Condition) Or(others ...Condition) Condition {
	return Condition{"or": append([]Condition{c}, others...)}
}

// Not returns a condition that holds unless c does.
func (c Condition) Not() Condition { return Condition{"not": c} }

// A Name is an attribute in a condition. If the attribute is missing or has
// another type, NotEqual holds and every other comparison fails.
type Name string

func (n Name) AttributeExists() Condition {
	return Condition{"attributeExists": n}
}

func (n Name) AttributeNotExists() Condition {
	return Condition{"attributeNotExists": n}
}

func (n Name) Equal(v any) Condition            { return n.is("=", v) }
func (n Name) NotEqual(v any) Condition         { return n.is("<>", v) }
func (n Name) LessThan(v any) Condition         { return n.is("<", v) }
func (n Name) LessThanEqual(v any) Condition    { return n.is("<=", v) }
func (n Name) GreaterThan(v any) Condition      { return n.is(">", v) }
func (n Name) GreaterThanEqual(v any) Condition { return n.is(">=", v) }

func (n Name) is(sign string, v any) Condition {
	return Condition{"attribute": n, "is": sign, "value": v}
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
