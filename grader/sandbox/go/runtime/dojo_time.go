// Virtual time. An event lasts until every goroutine is blocked, and the clock moves only between events.

package runtime

var (
	dojoNanos int64 = 1 // 0 means "no timer" to the runtime
	dojoEpoch int64 = 1_735_689_600e9
	// Timers fire only in a timer's event, even if they fell due while the node was paused.
	dojoTimersHeld          = true
	dojoCaller     guintptr // the goroutine that handles the judge's event
	dojoSettling   bool
	// A timer's channel that no goroutine waits on has no event. Go fires it when it is next read, and so does any event
	// here, if it fell due by this time.
	dojoReadable int64 = maxWhen
)

// DojoBegin sets the clock for an event.
func DojoBegin(nanos int64, timersFire bool) {
	dojoNanos, dojoTimersHeld = nanos+1, !timersFire
	dojoCaller.set(getg())
	dojoBeginOrder(timersFire)
}

// DojoHoldChannels keeps the channels of timers that are due from this time on silent, except in a timer's event.
func DojoHoldChannels(nanos int64) { dojoReadable = nanos }

func dojoWall() (sec int64, nsec int32) {
	wall := dojoEpoch + dojoNanos - 1
	return wall / 1e9, int32(wall % 1e9)
}

// DojoSettle returns once every other goroutine is blocked, and every timer that may fire has done so.
func DojoSettle() {
	if !dojoTimersHeld || dojoWaiting > 0 || !runqempty(getg().m.p.ptr()) || !sched.runq.empty() {
		dojoSettling = true
		gopark(nil, nil, waitReasonZero, traceBlockGeneric, 1)
	}
	dojoTimersHeld = true
}

// DojoNextTimer returns when the program's next timer is due, or -1.
func DojoNextTimer() int64 {
	if next := dojoNextTimer(); next != nil {
		return next.when - 1
	}
	return -1
}

func dojoNextTimer() (next *timer) {
	for _, entry := range getg().m.p.ptr().timers.heap {
		t := entry.timer
		if t.state&timerZombie == 0 && t.when > 0 && t != scavenger.timer && (next == nil || t.when < next.when) {
			next = t
		}
	}
	return next
}

// dojoIdle runs when no goroutine can, and wakes the one that waits for that.
func dojoIdle() (*g, bool) {
	if !dojoSettling {
		dojoDeadlock(dojoCaller.ptr())
	}
	dojoSettling = false
	return dojoCaller.ptr(), false
}
