// Package driver turns the frames of logical clocks (../facade/index.ts) into calls on the learner's functions.
package driver

import (
	"runtime"

	"dojo/clocks"
	"dojo/wire"
)

var (
	onNewProcess, onLocalEvent = wire.NewWord("newProcess"), wire.NewWord("localEvent")
	onSend, onReceive          = wire.NewWord("send"), wire.NewWord("receive")
	onReread, onSimulate       = wire.NewWord("reread"), wire.NewWord("simulate")
	onPairs, onVerify          = wire.NewWord("concurrentPairs"), wire.NewWord("verify")
	draws, changed, unwritten  = wire.NewWord("draws"), wire.NewWord("changed"), wire.NewWord("unwritten")

	kinds = []wire.Word{clocks.Local: wire.NewWord("local"), clocks.Send: onSend, clocks.Receive: onReceive}
)

// The learner's functions.
var (
	newProcess              func(id, processes int) clocks.Process
	simulate                func(processes, ticks int, random func() float64) []clocks.Event
	concurrentPairs, verify func([]clocks.Event) []clocks.Pair
)

// NewProcess takes the learner's function of that name, which may return a type of its own.
func NewProcess[P clocks.Process](given func(id, processes int) P) {
	newProcess = func(id, processes int) clocks.Process { return given(id, processes) }
}

// Simulate takes the learner's function of that name.
func Simulate(given func(processes, ticks int, random func() float64) []clocks.Event) {
	simulate = given
}

// ConcurrentPairs takes the learner's function of that name.
func ConcurrentPairs(given func([]clocks.Event) []clocks.Pair) { concurrentPairs = given }

// Verify takes the learner's function of that name.
func Verify(given func([]clocks.Event) []clocks.Pair) { verify = given }

// A report writes the values of an event's "done", once all of the learner's goroutines are blocked.
type report func()

func init() {
	var latest report = func() {}
	wire.Handle = func(event wire.Word) { latest = handle(event) }
	wire.Report = func() { latest() }
	wire.Made = &processes
	wire.Enumeration, wire.Constants = "clocks.Kind", []string{"Local", "Send", "Receive"}
	wire.OnPlaceholder(func() {
		wire.Begin(unwritten)
		wire.End()
	})
}

func handle(event wire.Word) report {
	// Simulate must repeat its trace in another life, and may rely on its goroutines to repeat their order.
	runtime.DojoShuffles = event != onSimulate
	switch event {
	case onNewProcess:
		return create(wire.ReadInt(), wire.ReadInt())
	case onLocalEvent:
		return localEvent(processes[wire.ReadInt()])
	case onSend:
		return send(processes[wire.ReadInt()], wire.ReadInt())
	case onReceive:
		return receive(processes[wire.ReadInt()], readMessage())
	case onReread:
		return putKeptValues
	case onSimulate:
		return simulated(wire.ReadInt(), wire.ReadInt())
	case onPairs:
		return pairsOf("ConcurrentPairs", concurrentPairs, readTrace())
	case onVerify:
		return pairsOf("Verify", verify, readTrace())
	}
	panic("the driver does not know this event")
}
