// Package wire is Go's side of the program protocol, for every kata. A kata's driver sets Handle, and perhaps more.
package wire

import (
	"math"
	"runtime"
)

// Done is the call that ends an event.
var Done = NewWord("done")

var (
	start, timer         = NewWord("start"), NewWord("timer")
	setTimer, clearTimer = NewWord("setTimer"), NewWord("clearTimer")
	line, random         = NewWord("line"), NewWord("random")
)

var (
	// Handle reads one of the kata's own events, and acts on it.
	Handle func(event Word)
	// Observe runs once all goroutines are blocked, and may wake some of them again.
	Observe = func() {}
	// Report writes the values of "done". It must not run the learner's code.
	Report = func() {}
	// HasTimers is set by a kata in which time passes.
	HasTimers bool
	// HasPauses is set by a kata in which a message can overtake a timer. Its rules judge the two apart.
	HasPauses bool
	// Awaited is the goroutine that owes the judge an answer in a later event, if there is one.
	Awaited runtime.DojoGoroutine
)

var now int64

//go:wasmexport turn
func turn(slots int32) {
	receive(slots)
	event := ReadWord()
	now = max(now, nanos(ReadFloat()))
	if event == timer {
		now, alarm = max(now, alarm), never
	}
	runtime.DojoBegin(now, event == timer)
	if HasPauses {
		runtime.DojoHoldChannels(firstOwed())
	}
	if event == start {
		seed, epoch := ReadInt(), ReadFloat()
		runtime.DojoWatched = ReadBool()
		whole, fraction := math.Modf(epoch)
		runtime.DojoStart(uint64(seed), int64(whole)*1e6+nanos(fraction))
	} else if event != timer {
		Handle(event)
	}
	runtime.DojoSettle()
	Observe()
	runtime.DojoSettle()
	if HasTimers {
		moveAlarm(runtime.DojoNextTimer())
	}
	Begin(Done)
	Report()
	End()
}

func nanos(milliseconds float64) int64 { return int64(milliseconds*1e6 + 0.5) }

// Doing names the learner's function that the driver is about to call, for a deadlock's message.
func Doing(name string) { runtime.DojoDoing = name }

// OnPlaceholder calls report if the function that Doing named ends the life with its starter's panic.
func OnPlaceholder(report func()) {
	runtime.DojoPanicked = func(value any) {
		if text, _ := value.(string); text == runtime.DojoDoing+" is not written yet" {
			report()
		}
	}
}

// Here tells a watching judge which of the learner's lines makes the next call.
func Here() {
	if runtime.DojoWatched {
		tellLine(runtime.DojoLine())
	}
}

func tellLine(number int32) {
	if number > 0 {
		Begin(line)
		PutInt(int(number))
		End()
	}
}

// Random asks the judge for a number in [0, 1).
func Random() float64 {
	Begin(random)
	return Ask(ReadFloat)
}
