// Finds the learner's lines. Nothing here allocates or grows a stack, so a watched life behaves like any other.

package runtime

const dojoFile = "solution.go"

var dojoFrames [48]uintptr

// DojoLine returns the learner's innermost line on this goroutine's stack, or 0.
func DojoLine() int32 { return DojoLineOf(DojoSelf()) }

// DojoLineOf does the same for any goroutine.
func DojoLineOf(goroutine DojoGoroutine) (line int32) {
	systemstack(func() { line = dojoLineOf((*g)(goroutine)) })
	return line
}

func dojoLineOf(gp *g) int32 { return dojoLineAt(dojoInnermost(gp)) }

// dojoInnermost must run on the system stack. A goroutine such as `go env.Send(…)` has only the place that started it.
func dojoInnermost(gp *g) (pc uintptr) {
	for _, pc := range dojoFrames[:gcallers(gp, 0, dojoFrames[:])] {
		if dojoLineAt(pc-1) > 0 {
			return pc - 1
		}
	}
	return gp.gopc - 1
}

func dojoLineAt(pc uintptr) int32 {
	if f := findfunc(pc); f.valid() {
		if file, line := funcline1(f, pc, false); file == dojoFile {
			return line
		}
	}
	return 0
}

// DojoFunction returns the name and the first line of the function that holds pc. The line is 0 unless the function is
// the learner's.
func DojoFunction(pc uintptr) (name string, line int32) {
	f := findfunc(pc)
	if !f.valid() || dojoLineAt(f.entry()) == 0 {
		return "", 0
	}
	return funcname(f), f.startLine
}
