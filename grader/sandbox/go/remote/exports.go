// Package remote is Go's side of the shared frames (grader/facade/remote), and knows no kata. A kata's driver names the
// learner's declarations with the functions of this file, and implements its contract with those of calls.go.
package remote

import (
	"runtime"
	"strings"

	"dojo/wire"
)

var (
	onInvoke, onCallback   = wire.NewWord("invoke"), wire.NewWord("callback")
	onResolved, onRejected = wire.NewWord("resolved"), wire.NewWord("rejected")
	returned               = wire.NewWord("returned")
)

// By the judge's names for them.
var exports = map[string]func(number int, given Arguments){}

func init() {
	wire.Handle, wire.Observe, wire.Report = handle, observe, report
	// If the kata has none, the judge refuses the first timer and says why.
	wire.HasTimers = true
}

func handle(event wire.Word) {
	number := wire.ReadInt()
	switch event {
	case onInvoke:
		export := exports[wire.ReadText()]
		export(number, Arguments(wire.ReadText()))
	case onCallback:
		callbacks[number](Arguments(wire.ReadText()))
	default:
		settle(number, event == onResolved, wire.ReadText())
	}
}

// Synchronous exports a constructor or a method that returns within its event. A result of nil is none.
func Synchronous(name string, run func(Arguments) any) {
	doing := capitalised(name)
	if doing == name {
		doing = "New" + name
	}
	exports[name] = func(number int, given Arguments) {
		wire.Doing(doing)
		if result := run(given); result != nil {
			answer(number, result)
		}
	}
}

// Awaited exports a function that answers a request. It may block, but not for ever.
func Awaited(name string, run func(Arguments) any) {
	doing := capitalised(name)
	exports[name] = func(number int, given Arguments) {
		go func() {
			wire.Awaited = runtime.DojoSelf()
			wire.Doing(doing)
			result := run(given)
			wire.Awaited = nil
			answer(number, result)
		}()
	}
}

// Background exports a method without arguments or result, which may block for ever.
func Background(name string, run func()) {
	exports[name] = func(number int, _ Arguments) {
		go func() {
			run()
			answer(number, nil)
		}()
	}
}

func answer(number int, result any) {
	text := marshal(result)
	wire.Begin(returned)
	wire.PutInt(number)
	wire.PutText(text)
	wire.End()
}

var (
	readFields func() any
	fields     JSON
)

// Fields has the judge read a struct after this event and every later one, or nil if nothing has changed. Call it once
// the object exists.
func Fields(read func() any) { readFields = read }

func observe() {
	if wire.Awaited != nil && len(pending) == 0 && len(callbacks) == 0 && !wire.IsAlarmSet() {
		runtime.DojoDeadlock(wire.Awaited)
	}
	if readFields != nil {
		if changed := readFields(); changed != nil {
			fields = Record(changed)
		}
	}
}

func report() {
	if fields != "" {
		wire.PutText(string(fields))
		fields = ""
	}
}

func capitalised(name string) string { return strings.ToUpper(name[:1]) + name[1:] }
