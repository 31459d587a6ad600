// Finds the learner's code behind the next timer, so that a verdict can blame it. Nothing here allocates.

package runtime

import (
	"internal/stringslite"
	"unsafe"
)

// A timer this short, in nanoseconds, can flood a cluster with events. Its duration most likely lacks a unit.
const dojoHasty = 200_000

// DojoWatched is set in a life that reports its lines.
var DojoWatched bool

//go:wasmimport dojo timed
func dojoTimed(line int32, nanos float64)

// dojoNoteTimer keeps the line that sets a hasty timer. A flood is too long to be played again and watched.
func dojoNoteTimer(t *timer, when int64) {
	t.dojoHastyLine = 0
	t.dojoSpentFor = 0
	nanos := when - dojoNanos
	if nanos >= dojoHasty && !DojoWatched {
		return
	}
	line := DojoLine()
	if nanos < dojoHasty {
		t.dojoHastyLine = line
	}
	if DojoWatched {
		dojoTimed(line, float64(nanos))
	}
}

// DojoHastyLine returns the line that set the next timer if it is hasty, or else 0. There must be a next timer.
func DojoHastyLine() int32 { return dojoNextTimer().dojoHastyLine }

// DojoWoken returns the function that the next timer will call or wake, as DojoFunction does.
func DojoWoken() (name string, line int32) {
	systemstack(func() { name, line = DojoFunction(dojoWokenBy(dojoNextTimer())) })
	return name, line
}

func dojoWokenBy(t *timer) (pc uintptr) {
	if sleeper, ok := t.arg.(*g); ok {
		return dojoInnermost(sleeper)
	}
	if call, ok := t.arg.(func()); ok && call != nil {
		return dojoUnwrapped(**(**uintptr)(unsafe.Pointer(&call)))
	}
	if t.isChan && t.hchan().recvq.first != nil {
		return dojoInnermost(t.hchan().recvq.first.g)
	}
	return 0
}

// A method value, such as n.onTimeout, is a wrapper without lines. The linker puts it shortly after its method.
func dojoUnwrapped(pc uintptr) uintptr {
	const perFunction = 1 << 16
	if method, wraps := stringslite.CutSuffix(funcname(findfunc(pc)), "-fm"); wraps {
		for findfunc(pc).valid() && funcname(findfunc(pc)) != method {
			pc -= perFunction
		}
	}
	return pc
}
