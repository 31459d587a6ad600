// Says what each of the learner's goroutines waits for. ../transport/stuck.ts tells the stuck from the idle. Nothing
// here allocates.

package runtime

import "unsafe"

// Only the first few goroutines are described, so that a flood of them costs little.
const dojoWaitsMax = 48

// A DojoWait describes one blocked goroutine. ../transport/waits.ts explains the fields.
type DojoWait struct {
	Goroutine                                 DojoGoroutine
	ID, Line, Depth, LockedLine, Milliseconds int
	Reason, Timer                             string
	IsCallback, WasRead                       bool
	Channels                                  [8]int
}

// DojoWaits calls hear for each blocked goroutine that runs the learner's code.
func DojoWaits(hear func(DojoWait)) {
	for _, gp := range allgs[:min(len(allgs), dojoWaitsMax)] {
		if readgstatus(gp) != _Gwaiting || isSystemGoroutine(gp, true) {
			continue
		}
		var wait DojoWait
		systemstack(func() { wait = dojoWaitOf(gp) })
		if wait.Depth > 0 {
			hear(wait)
		}
	}
}

func dojoWaitOf(gp *g) DojoWait {
	wait := DojoWait{
		Goroutine:    DojoGoroutine(gp),
		ID:           int(gp.goid),
		Line:         int(dojoLineOf(gp)),
		LockedLine:   int(dojoLineAt(dojoLockedAt(gp))),
		Milliseconds: int((dojoNanos - gp.waitsince) / 1e6),
		Reason:       gp.waitreason.String(),
		Timer:        "none",
		IsCallback:   funcname(findfunc(gp.gopc)) == "time.goFunc",
	}
	for _, pc := range dojoFrames[:gcallers(gp, 0, dojoFrames[:])] {
		if dojoLineAt(pc-1) > 0 {
			wait.Depth++
		}
	}
	if gp.waitreason == waitReasonSleep {
		wait.Timer = "running"
	}
	// A goroutine that waits for a lock has an entry too, but no channel.
	for i, entry := 0, gp.waiting; entry != nil && entry.c.get() != nil; i, entry = i+1, entry.waitlink {
		c := entry.c.get()
		wait.Channels[i%len(wait.Channels)] = int(uintptr(unsafe.Pointer(c)))
		wait.WasRead = c.dojoWasRead
		if c.timer != nil && wait.Timer != "running" {
			wait.Timer = dojoStateOf(c.timer, gp)
		}
	}
	return wait
}

func dojoStateOf(t *timer, reader *g) string {
	switch {
	case t.when > 0:
		return "running"
	case t.dojoSpentFor == reader.goid:
		return "spent"
	default:
		return "stopped"
	}
}

// dojoStopTimer remembers the goroutine to which Stop returns false, because it may go on to drain an empty channel.
func dojoStopTimer(t *timer) bool {
	wasRunning := t.stop()
	if !wasRunning {
		t.dojoSpentFor = getg().goid
	}
	return wasRunning
}
