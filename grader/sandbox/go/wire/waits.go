package wire

import "runtime"

// waits answers a question between two events of a life, and runs none of the learner's code. It makes one "done" call
// that says whether a timer is set, and then one per blocked goroutine, as ../transport/waits.ts reads them.
//
//go:wasmexport waits
func waits() {
	Begin(Done)
	PutBool(IsAlarmSet())
	End()
	runtime.DojoWaits(putWait)
}

func putWait(wait runtime.DojoWait) {
	Begin(Done)
	PutInt(wait.ID)
	PutInt(wait.Line)
	PutInt(wait.Depth)
	PutInt(wait.LockedLine)
	PutInt(wait.Milliseconds)
	PutText(wait.Reason)
	PutText(wait.Timer)
	PutBool(wait.Goroutine == Awaited)
	PutBool(wait.IsCallback)
	PutBool(wait.WasRead)
	PutInts(wait.Channels[:])
	End()
}
