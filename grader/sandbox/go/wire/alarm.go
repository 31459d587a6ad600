package wire

import "runtime"

const never, alarmID = -1, 1

// All of Go's timers share one of the judge's, which is due at this time.
var alarm int64 = never

// IsAlarmSet says whether a timer will wake the program.
func IsAlarmSet() bool { return runtime.DojoNextTimer() != never }

// firstOwed returns the earliest time for which a timer's event may still come.
func firstOwed() int64 {
	if alarm == never {
		return now
	}
	return min(now, alarm)
}

func moveAlarm(due int64) {
	if due == alarm {
		return
	}
	if alarm != never {
		Begin(clearTimer)
		PutInt(alarmID)
		End()
	}
	if alarm = due; due == never {
		return
	}
	function, number := blamedForAlarm()
	tellLine(number)
	Begin(setTimer)
	PutInt(alarmID)
	PutFloat(float64(max(0, due-now)) / 1e6)
	if function != "" {
		PutText(function)
	}
	End()
}

// blamedForAlarm returns a function with its first line, or only a statement's line, or neither.
func blamedForAlarm() (function string, line int32) {
	if runtime.DojoWatched && Awaited != nil {
		return "", runtime.DojoLineOf(Awaited)
	}
	if line = runtime.DojoHastyLine(); line > 0 || !runtime.DojoWatched {
		return "", line
	}
	return runtime.DojoWoken()
}
