package driver

import (
	"errors"
	"time"

	"dojo/payments"
	"dojo/wire"
)

// The calls of ../facade/calls.ts. Each parks its goroutine until an event settles it.
var (
	insert, get, update = wire.NewWord("insert"), wire.NewWord("get"), wire.NewWord("update")
	remove, create      = wire.NewWord("delete"), wire.NewWord("create")
)

var failures = map[string]error{
	"STORE_UNAVAILABLE":  payments.ErrStoreUnavailable,
	"CARD_DECLINED":      payments.ErrCardDeclined,
	"CHARGE_UNAVAILABLE": payments.ErrChargeUnavailable,
	"CHARGE_TIMEOUT":     payments.ErrChargeTimeout,
	"KEY_REUSED":         payments.ErrKeyReused,
}

// errInvalid lists all that Go's types leave open. The rule about calls then says which it was.
var errInvalid = errors.New("payments: empty key, ttl of zero or less, or unknown Status")

type outcome struct {
	ok     bool
	record payments.Record
	charge payments.Charge
	err    error
}

type call struct {
	name    wire.Word
	settled chan outcome
}

var (
	pending  = map[int]call{}
	lastCall int
)

// await makes a call, whose arguments put writes.
func await(name wire.Word, put func()) outcome {
	settled := make(chan outcome, 1)
	lastCall++
	number := lastCall
	pending[number] = call{name, settled}
	wire.Here()
	wire.Begin(name)
	wire.PutInt(number)
	put()
	wire.End()
	o := <-settled
	if o.err == errInvalid {
		panic(o.err)
	}
	return o
}

func settle(resolved bool) {
	number := wire.ReadInt()
	waiting := pending[number]
	delete(pending, number)
	var o outcome
	switch {
	case !resolved && wire.ReadNull():
		o.err = errInvalid
	case !resolved:
		o.err = failures[wire.ReadText()]
	case wire.ReadNull():
	case waiting.name == get:
		o.record, o.ok = readRecord(), true
	case waiting.name == create:
		wire.ReadList()
		o.charge = payments.Charge{ID: wire.ReadText(), Amount: int64(wire.ReadInt()), Currency: wire.ReadText()}
	default:
		o.ok = wire.ReadBool()
	}
	waiting.settled <- o
}

type store struct{}

func (store) Insert(key string, r payments.Record, ttl time.Duration) (bool, error) {
	body := bodyOf(r)
	o := await(insert, func() {
		wire.PutText(key)
		wire.PutList(len(fields))
		for field := range fields {
			putField(r, body, field)
		}
		wire.PutFloat(float64(ttl) / 1e6)
	})
	return o.ok, o.err
}

func (store) Get(key string) (payments.Record, bool, error) {
	o := await(get, func() { wire.PutText(key) })
	return o.record, o.ok, o.err
}

func (store) Update(key string, r payments.Record) (bool, error) {
	return replace(key, r, wire.PutNull)
}

func (store) CompareAndSwap(key string, createdAt time.Time, r payments.Record) (bool, error) {
	return replace(key, r, func() { wire.PutFloat(millis(createdAt)) })
}

func replace(key string, r payments.Record, putExpected func()) (bool, error) {
	body := bodyOf(r)
	o := await(update, func() {
		wire.PutText(key)
		wire.PutList(2 * len(fields))
		for field, name := range fields {
			wire.PutWord(name)
			putField(r, body, field)
		}
		putExpected()
	})
	return o.ok, o.err
}

func (store) Delete(key string) error { return await(remove, func() { wire.PutText(key) }).err }

type processor struct{}

func (processor) Charge(p payments.Payment, idempotencyKey string) (payments.Charge, error) {
	o := await(create, func() {
		wire.PutInt(int(p.Amount))
		wire.PutText(p.Currency)
		wire.PutText(p.CardToken)
		if idempotencyKey == "" {
			wire.PutNull()
		} else {
			wire.PutText(idempotencyKey)
		}
	})
	return o.charge, o.err
}
