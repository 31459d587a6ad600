// Package driver turns the frames of logical clocks (../facade/index.ts) into calls on the learner's functions.
package driver

import (
	"slices"
	"strconv"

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

// NewProcess takes the learner's function of that name, as do the next three.
func NewProcess[P clocks.Process](given func(id, processes int) P) {
	newProcess = func(id, processes int) clocks.Process { return given(id, processes) }
}

func Simulate(given func(processes, ticks int, random func() float64) []clocks.Event) {
	simulate = given
}
func ConcurrentPairs(given func([]clocks.Event) []clocks.Pair) { concurrentPairs = given }
func Verify(given func([]clocks.Event) []clocks.Pair)          { verify = given }

// A keepsake is a stamp or a message that has crossed. Its vector is still the learner's own slice.
type keepsake struct {
	clocks.Message
	isMessage bool
}

// A loan is a trace that the learner was given, and a copy of it.
type loan struct{ given, was []clocks.Event }

var (
	processes []clocks.Process
	keepsakes []keepsake
	loans     []loan
	// answer writes the values of this event's "done".
	answer func()
)

func init() {
	wire.Handle = handle
	wire.Report = func() {
		if answer != nil {
			answer()
		}
	}
	wire.OnPlaceholder(func() {
		wire.Begin(unwritten)
		wire.End()
	})
}

func handle(event wire.Word) {
	switch event {
	case onNewProcess:
		wire.Doing("NewProcess")
		p := newProcess(wire.ReadInt(), wire.ReadInt())
		if p == nil {
			panic("NewProcess returned nil instead of a process")
		}
		processes = append(processes, p)
		clock := clockOf(p)
		answer = func() { putStamp(clock); wire.PutList(0) }
	case onLocalEvent:
		p := processes[wire.ReadInt()]
		wire.Doing("LocalEvent")
		stamped(p, keepsake{Message: clocks.Message{Stamp: p.LocalEvent()}})
	case onSend:
		p := processes[wire.ReadInt()]
		wire.Doing("Send")
		stamped(p, keepsake{p.Send(wire.ReadInt()), true})
	case onReceive:
		p := processes[wire.ReadInt()]
		wire.ReadList()
		m := clocks.Message{Stamp: readStamp(), From: wire.ReadInt(), To: wire.ReadInt()}
		wire.Doing("Receive")
		stamp := p.Receive(m)
		keepsakes = append(keepsakes, keepsake{m, true})
		stamped(p, keepsake{Message: clocks.Message{Stamp: stamp}})
	case onReread:
		answer = putKeepsakes
	case onSimulate:
		trace := simulated(wire.ReadInt(), wire.ReadInt())
		answer = func() { putTrace(trace) }
	case onPairs:
		pairsOf("ConcurrentPairs", concurrentPairs)
	case onVerify:
		pairsOf("Verify", verify)
	}
}

func clockOf(p clocks.Process) clocks.Stamp {
	wire.Doing("Clock")
	return p.Clock()
}

func stamped(p clocks.Process, result keepsake) {
	keepsakes = append(keepsakes, result)
	clock := clockOf(p)
	answer = func() { putStamp(clock); result.put() }
}

func simulated(processes, ticks int) []clocks.Event {
	var ready []float64
	running := true
	random := func() (number float64) {
		if !running {
			panic("random was called after Simulate had returned")
		}
		if len(ready) == 0 {
			wire.Begin(draws)
			ready = wire.Ask(readFloats)
		}
		number, ready = ready[0], ready[1:]
		return number
	}
	wire.Doing("Simulate")
	trace := simulate(processes, ticks, random)
	running = false
	return trace
}

func pairsOf(name string, find func([]clocks.Event) []clocks.Pair) {
	trace := readTrace()
	was := slices.Clone(trace)
	for i := range was {
		was[i].Vector = slices.Clone(was[i].Vector)
	}
	loans = append(loans, loan{trace, was})
	wire.Doing(name)
	pairs := find(trace)
	// The package may have kept an earlier trace.
	for number, lent := range loans {
		if index := lent.firstChange(); index >= 0 {
			wire.Begin(changed)
			wire.PutInt(number)
			wire.PutInt(index)
			wire.End()
		}
	}
	answer = func() {
		wire.PutList(len(pairs))
		for i := range pairs {
			wire.PutInts(pairs[i][:])
		}
	}
}

func (l loan) firstChange() int {
	for i, was := range l.was {
		is := &l.given[i]
		if is.Process != was.Process || is.Kind != was.Kind || is.MessageID != was.MessageID ||
			is.Lamport != was.Lamport || !slices.Equal(is.Vector, was.Vector) {
			return i
		}
	}
	return -1
}

func readFloats() []float64 {
	numbers := make([]float64, wire.ReadList())
	for i := range numbers {
		numbers[i] = wire.ReadFloat()
	}
	return numbers
}

func readStamp() clocks.Stamp { return clocks.Stamp{Lamport: wire.ReadInt(), Vector: wire.ReadInts()} }

func readTrace() []clocks.Event {
	trace := make([]clocks.Event, wire.ReadList())
	for i := range trace {
		wire.ReadList()
		process, kind := wire.ReadInt(), clocks.Kind(slices.Index(kinds, wire.ReadWord()))
		trace[i] = clocks.Event{Process: process, Kind: kind, Stamp: readStamp(), MessageID: wire.ReadIntOr(0)}
	}
	return trace
}

func putStamp(s clocks.Stamp) {
	wire.PutList(2)
	wire.PutInt(s.Lamport)
	wire.PutInts(s.Vector)
}

func (k keepsake) put() {
	if !k.isMessage {
		putStamp(k.Stamp)
		return
	}
	wire.PutList(4)
	wire.PutInt(k.Lamport)
	wire.PutInts(k.Vector)
	wire.PutInt(k.From)
	wire.PutInt(k.To)
}

func putKeepsakes() {
	wire.PutList(len(keepsakes))
	for _, k := range keepsakes {
		k.put()
	}
}

func putTrace(trace []clocks.Event) {
	wire.PutList(len(trace))
	for _, e := range trace {
		wire.PutList(5)
		wire.PutInt(e.Process)
		if kind := int(e.Kind); kind >= 0 && kind < len(kinds) {
			wire.PutWord(kinds[kind])
		} else {
			wire.PutForeign("Kind(" + strconv.Itoa(kind) + ")")
		}
		wire.PutInt(e.Lamport)
		wire.PutInts(e.Vector)
		if e.Kind == clocks.Local {
			wire.PutNull()
		} else {
			wire.PutInt(e.MessageID)
		}
	}
}
