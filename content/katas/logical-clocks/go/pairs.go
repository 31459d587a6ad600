package driver

import (
	"slices"

	"dojo/clocks"
	"dojo/wire"
)

// A loan is a trace that the learner was given, and a copy of it.
type loan struct{ given, was []clocks.Event }

var loans []loan

func pairsOf(name string, find func([]clocks.Event) []clocks.Pair, trace []clocks.Event) report {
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
	return func() {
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

func readTrace() []clocks.Event {
	trace := make([]clocks.Event, wire.ReadList())
	for i := range trace {
		wire.ReadList()
		process, kind := wire.ReadInt(), clocks.Kind(slices.Index(kinds, wire.ReadWord()))
		trace[i] = clocks.Event{Process: process, Kind: kind, Stamp: readStamp(), MessageID: wire.ReadIntOr(0)}
	}
	return trace
}
