// Explains a deadlock. The call that the judge waits for is often only a victim, as Raft's Status is.

package runtime

import "unsafe"

// A DojoGoroutine identifies a goroutine that has not ended.
type DojoGoroutine unsafe.Pointer

// DojoSelf returns the goroutine that calls it.
func DojoSelf() DojoGoroutine { return DojoGoroutine(getg()) }

// DojoDeadlock ends the life, because nothing can wake another goroutine that the judge waits for.
func DojoDeadlock(blocked DojoGoroutine) { systemstack(func() { dojoDeadlock((*g)(blocked)) }) }

func dojoDeadlock(gp *g) {
	dojoDying()
	if gp == nil {
		dojoDied(0)
	}
	print("deadlock: ", DojoDoing, " is blocked (", gp.waitreason.String(), ")")
	switch {
	case gp.waitreason == waitReasonSleep:
		print(". No time passes until it has returned.")
	case DojoNextTimer() >= 0:
		print(", and so is every other goroutine. No timer fires until it has returned.")
	default:
		print(", and so is every other goroutine.")
	}
	blamed := dojoLineOf(gp)
	if pc := dojoLockedAt(gp); dojoLineAt(pc) > 0 {
		print(" The mutex has been locked since line ", dojoLineAt(pc), ".")
		if !dojoIsWithin(gp, findfunc(pc)) {
			blamed = dojoLineAt(pc)
		}
	}
	if gp.waitreason != waitReasonSleep {
		dojoPrintOthers(gp)
	}
	dojoDied(blamed)
}

// dojoLockedAt returns the call that locked the mutex for which gp waits, or 0.
func dojoLockedAt(gp *g) (pc uintptr) {
	if gp.waitreason != waitReasonSyncMutexLock || gp.waiting == nil {
		return 0
	}
	// A hook puts it behind the mutex's semaphore.
	return max(*(*uintptr)(add(gp.waiting.elem.get(), unsafe.Sizeof(uint32(0)))), 1) - 1
}

func dojoIsWithin(gp *g, f funcInfo) bool {
	for _, pc := range dojoFrames[:gcallers(gp, 0, dojoFrames[:])] {
		if findfunc(pc-1) == f {
			return true
		}
	}
	return false
}

// dojoPrintOthers lists the first few lines on which other goroutines wait, each once. The shrinker keeps only schedules
// with the same message, so it must not depend on their number or order.
func dojoPrintOthers(blocked *g) {
	const linesMax = 5
	words, last := " Other goroutines wait on ", int32(0)
	for range linesMax {
		next, reason := int32(0), waitReasonZero
		for _, gp := range allgs {
			if gp == blocked || readgstatus(gp) != _Gwaiting {
				continue
			}
			if line := dojoLineOf(gp); line > last && (next == 0 || line < next) {
				next, reason = line, gp.waitreason
			}
		}
		if next == 0 {
			break
		}
		print(words, "line ", next, " (", reason.String(), ")")
		words, last = ", ", next
	}
	if last > 0 {
		print(".")
	}
}
