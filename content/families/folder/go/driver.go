// Package driver connects every folder kata to the shared frames. It is built once. A kata's own methods are a few
// generated lines in the main package, which ../contracts/bindings.ts writes.
package driver

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strconv"

	"dojo/remote"
	"dojo/wire"
)

// Arguments are those of an operation.
type Arguments = remote.Arguments

// A Receiver is the part of a node that all katas have in common.
type Receiver interface{ Receive(from int, message any) }

// Serve exports a node's constructor, and its method Receive.
func Serve(create func(*Env) Receiver) {
	runtime.DojoShuffles = true
	var node Receiver
	wire.Made = &node
	Operation("Node", func(given Arguments) {
		env := &Env{}
		given.Into(&env.given)
		runtime.DojoShareMemory(len(env.given.Peers) + 1)
		if node = create(env); node == nil {
			panic("NewNode returned nil instead of a node")
		}
	})
	Operation("receive", func(given Arguments) {
		node.Receive(readDelivery(given))
	})
}

// Operation exports one of a node's methods, under the judge's name for it.
func Operation(name string, run func(Arguments)) {
	remote.Synchronous(name, func(given Arguments) any {
		run(given)
		return nil
	})
}

// Tell hands the judge a reply or an output.
func Tell(name string, given ...any) {
	for at, value := range given {
		given[at] = withUnexported(value)
	}
	remote.Tell(remote.Environment, name, given...)
}

// ListIfNil turns a nil slice into an empty list, which encoding/json would write as null.
func ListIfNil(value any) any {
	if found := reflect.ValueOf(value); found.Kind() == reflect.Slice && found.IsNil() {
		return remote.JSON("[]")
	}
	return value
}

type constants struct {
	ID     int
	Peers  []int
	Groups map[string]any
}

// Env has the methods that do not depend on the kata.
type Env struct{ given constants }

var (
	disk       = remote.Member("disk")
	send, save = remote.Environment.Function("send"), disk.Function("save")

	// Messages and saved states are written here, so that they leave no garbage.
	spareBuffer = make([]byte, 0, 1024)
)

// Most events name this export.
func init() { wire.NewWord("receive") }

// takeBuffer returns an empty buffer. It leaves no spare, because another goroutine may send before this one has.
func takeBuffer() (buffer []byte) {
	buffer, spareBuffer = spareBuffer[:0], nil
	return buffer
}

func (e *Env) ID() int       { return e.given.ID }
func (e *Env) Peers() []int  { return slices.Clone(e.given.Peers) }
func (*Env) Random() float64 { return wire.Random() }

// Groups is in the contract only if the kata has groups. In any other, an output of this name may hide it.
func (e *Env) Groups() map[string][]int {
	groups := map[string][]int{}
	for name, ids := range e.given.Groups {
		for _, id := range ids.([]any) {
			groups[name] = append(groups[name], int(id.(float64)))
		}
	}
	return groups
}

func (*Env) Send(to int, message any) {
	var digits [20]byte
	text := appendMessage(takeBuffer(), message)
	send.Tell(strconv.AppendInt(digits[:0], int64(to), 10), text)
	spareBuffer = text
}

func (*Env) Save(state any) {
	text := appendState(takeBuffer(), state)
	runtime.DojoBeSlow()
	save.Tell(text)
	spareBuffer = text
}

func (*Env) Load(pointer any) bool {
	into := reflect.ValueOf(pointer)
	if into.Kind() != reflect.Pointer || into.IsNil() {
		panic(fmt.Sprintf("Load takes a pointer to a variable, such as &state, but got %T", pointer))
	}
	saved := remote.Ask[any](disk, "load")
	if saved != nil {
		fill(into.Elem(), saved)
	}
	return saved != nil
}
