package driver

import (
	"runtime"
	"strconv"

	"dojo/clocks"
	"dojo/wire"
)

func simulated(count, ticks int) report {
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
	goroutines := runtime.NumGoroutine()
	wire.Doing("Simulate")
	trace := simulate(count, ticks, random)
	running = false
	return func() {
		putTrace(trace)
		// The contract has no way to stop a process's goroutine, and the collector never frees what that one holds.
		wire.PutBool(runtime.NumGoroutine() > goroutines)
	}
}

func readFloats() []float64 {
	numbers := make([]float64, wire.ReadList())
	for i := range numbers {
		numbers[i] = wire.ReadFloat()
	}
	return numbers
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
