package remote

import (
	"cmp"
	"context"
	"errors"

	"dojo/wire"
)

var call, ask, changed = wire.NewWord("call"), wire.NewWord("ask"), wire.NewWord("valueChanged")

// A Holder is one of the judge's objects: the environment, one of its members, or a handle that a call returned.
type Holder struct {
	member string
	handle int
}

// Environment is the object that the judge passes to a constructor or a function.
var Environment Holder

// Member returns the environment's member of that name.
func Member(name string) Holder { return Holder{member: name} }

// A Callback is an argument that the judge may call.
type Callback int

var callbacks []func(Arguments)

// Listen returns a callback that passes its argument to hear, which must not block.
func Listen[T any](hear func(T)) Callback {
	callbacks = append(callbacks, func(given Arguments) {
		var value T
		given.Into(&value)
		hear(value)
	})
	return Callback(len(callbacks) - 1)
}

// A Rejection is a call's error, as api.d.ts describes it.
type Rejection struct {
	// Code is the error's code, or else its name.
	Code string
	// JSON holds all its members.
	JSON string
}

// Errors holds the contract's errors, by their codes.
var Errors = map[string]error{}

// ErrorOf returns the contract's error for any other rejection, or nil if it has none.
var ErrorOf = func(Rejection) error { return nil }

type outcome struct {
	text string
	err  error
}

var (
	pending  = map[int]chan outcome{}
	lastCall int
)

// Tell calls a function that returns nothing or a handle, and returns that handle.
func Tell(holder Holder, name string, given ...any) Holder {
	texts := textsOf(given)
	number := beginCall()
	put(holder, name, given, texts)
	wire.End()
	return Holder{handle: number}
}

// A Function is one of the judge's that a driver calls in most events. Its names travel as words.
type Function struct{ member, name wire.Word }

// Function takes one that returns nothing, of the environment or of a member. Call it while packages are initialised.
func (h Holder) Function(name string) Function {
	if h == Environment {
		return Function{wire.NoWord, wire.NewWord(name)}
	}
	return Function{wire.NewWord(h.member), wire.NewWord(name)}
}

// Tell calls the function with arguments that are JSON already. It keeps none of them.
func (f Function) Tell(given ...[]byte) {
	beginCall()
	if f.member == wire.NoWord {
		wire.PutNull()
	} else {
		wire.PutWord(f.member)
	}
	wire.PutWord(f.name)
	for _, text := range given {
		wire.PutBytes(text)
	}
	wire.End()
}

// beginCall returns the call's number.
func beginCall() int {
	wire.Here()
	wire.Begin(call)
	lastCall++
	wire.PutInt(lastCall)
	return lastCall
}

// Changed tells a watching judge, in a sentence, how a value of the next call will arrive changed.
func Changed(sentence string) {
	wire.Here()
	wire.Begin(changed)
	wire.PutText(sentence)
	wire.End()
}

// Ask reads a property, or calls a function that answers at once.
func Ask[T any](holder Holder, name string, given ...any) T {
	texts := textsOf(given)
	wire.Here()
	wire.Begin(ask)
	put(holder, name, given, texts)
	return Decode[T](wire.Ask(wire.ReadText))
}

// Await calls a function that returns a promise, and blocks until it settles or ctx is done. It makes no call if ctx is
// done already.
func Await[T any](ctx context.Context, holder Holder, name string, given ...any) (value T, err error) {
	if err := ctx.Err(); err != nil {
		return value, err
	}
	settled := make(chan outcome, 1)
	pending[Tell(holder, name, given...).handle] = settled
	select {
	case found := <-settled:
		if found.err == nil {
			value = Decode[T](found.text)
		}
		return value, found.err
	case <-ctx.Done():
		return value, ctx.Err()
	}
}

// Require is Await for a function that may answer null, for which it returns ifNull.
func Require[T any](ctx context.Context, ifNull error, holder Holder, name string, given ...any) (value T, err error) {
	found, err := Await[*T](ctx, holder, name, given...)
	if found == nil {
		return value, cmp.Or(err, ifNull)
	}
	return *found, nil
}

// Do is Await for a function without a result.
func Do(ctx context.Context, holder Holder, name string, given ...any) error {
	_, err := Await[any](ctx, holder, name, given...)
	return err
}

func settle(number int, isResolved bool, text string) {
	settled := pending[number]
	delete(pending, number)
	if isResolved {
		settled <- outcome{text: text}
	} else {
		settled <- outcome{err: errorIn(text)}
	}
}

type rejected struct{ Code, Name, Message string }

func errorIn(text string) error {
	told := Decode[rejected](text)
	if told.Code == "" {
		told.Code = told.Name
	}
	if err := cmp.Or(Errors[told.Code], ErrorOf(Rejection{Code: told.Code, JSON: text})); err != nil {
		return err
	}
	return errors.New(told.Message)
}

// textsOf may run a MarshalJSON of the learner's, so it must come before wire.Begin.
func textsOf(given []any) []string {
	texts := make([]string, len(given))
	for at, value := range given {
		if _, isCallback := value.(Callback); !isCallback {
			texts[at] = marshal(value)
		}
	}
	return texts
}

func put(holder Holder, name string, given []any, texts []string) {
	if holder.member != "" {
		wire.PutText(holder.member)
	} else {
		wire.PutIntUnless(holder.handle, 0)
	}
	wire.PutText(name)
	for at, value := range given {
		if callback, isCallback := value.(Callback); isCallback {
			wire.PutInt(int(callback))
		} else {
			wire.PutText(texts[at])
		}
	}
}
