// Varies the order of goroutines within an event. On one thread, Go runs each until it blocks, first come first served,
// which hides every mistake of order. Here each waits a random number of steps for its turn. Steps are not time.

package runtime

const (
	// A wait is a power of two with this many bits at most, so that one goroutine often outwaits several others' turns.
	dojoWaitBits = 8
	// A slow call outwaits hundreds of turns. It still ends if another goroutine polls for it under a mutex.
	dojoSlowSteps = 1 << 14
	// One life in this many keeps Go's own order, in which no call is slow.
	dojoPlainOneIn = 4
)

type dojoTurn struct {
	goroutine guintptr
	step      uint64
}

var (
	// DojoShuffles is set by a kata that judges the order of goroutines.
	DojoShuffles bool

	dojoOrderSeed, dojoOrderDraws uint64
	// Any further goroutines wait in Go's own queue.
	dojoTurns   [64]dojoTurn
	dojoWaiting int
	dojoStep    uint64
	// The goroutine that gives way waits this much longer.
	dojoExtraSteps uint64
	// The timers that open an event wake their goroutines into Go's own queue. So one timer never interrupts another's
	// work, and a program that has only callbacks needs no mutex.
	dojoOpening bool
)

// dojoBeginOrder repeats the life's draws in every event, so that the shrinker can remove one without changing the next.
func dojoBeginOrder(timersFire bool) { dojoOrderDraws, dojoOpening = dojoOrderSeed, timersFire }

func dojoMayQueue() bool {
	return DojoShuffles && dojoOrderSeed%dojoPlainOneIn != 0 && !dojoOpening && dojoWaiting < len(dojoTurns)
}

// dojoQueue gives a goroutine that can run its turn, or leaves it to Go and returns false.
func dojoQueue(gp *g) bool {
	if !dojoMayQueue() {
		return false
	}
	turn := &dojoTurns[dojoWaiting]
	turn.goroutine.set(gp)
	turn.step = dojoStep + dojoExtraSteps + 1<<dojoDraw(&dojoOrderDraws, dojoWaitBits)
	dojoExtraSteps = 0
	dojoWaiting++
	return true
}

// dojoDequeue returns the goroutine whose turn has come, or nil.
func dojoDequeue() *g {
	dojoOpening = false
	if dojoWaiting == 0 {
		return nil
	}
	first := 0
	for i := range dojoWaiting {
		if dojoTurns[i].step < dojoTurns[first].step {
			first = i
		}
	}
	turn := dojoTurns[first]
	dojoWaiting--
	dojoTurns[first] = dojoTurns[dojoWaiting]
	dojoStep = turn.step
	return turn.goroutine.ptr()
}

// DojoContend lets other goroutines get to a mutex or a channel first, if the call at pc is the learner's. A library's
// own locks, such as those of package log, interrupt nobody.
func DojoContend(pc uintptr) {
	if dojoWaiting > 0 && dojoMayQueue() && dojoLineAt(pc-1) > 0 {
		goyield()
	}
}

// DojoBeSlow lets other goroutines run until they block, as they would during a write to disk.
func DojoBeSlow() {
	// The caller may have set a timer without a delay.
	if dojoMayQueue() && (dojoWaiting > 0 || !dojoTimersHeld) {
		dojoExtraSteps = dojoSlowSteps
		goyield()
	}
}
