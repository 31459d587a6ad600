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
// include: payments/concurrency
//
// include: payments/imports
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

	// include: payments/environment
}

// include: payments/request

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

// include: payments/charges
