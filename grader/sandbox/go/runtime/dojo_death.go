// Tells the judge why a life has died, and on which of the learner's lines. Go's own report would list every goroutine
// with our frames, and a program could print one itself.

package runtime

// What is printed after dojoDying is the cause. dojoDied and dojoStarved do not return.

//go:wasmimport dojo dying
func dojoDying()

//go:wasmimport dojo died
func dojoDied(line int32)

//go:wasmimport dojo starved
func dojoStarved()

var (
	// DojoDoing names the learner's function that the judge is calling.
	DojoDoing = "your package's initialisation"
	// DojoPanicked hears the value of a panic that is about to end the life.
	DojoPanicked = func(any) {}
)

func dojoPanic(p *_panic) {
	DojoPanicked(p.arg)
	gp := getg()
	systemstack(func() {
		dojoDying()
		printpanics(p)
		dojoDied(dojoLineOf(gp))
	})
}

//go:nosplit
func dojoFatal(cause string) {
	systemstack(func() {
		dojoDying()
		print("fatal error: ", cause)
		if gp := getg().m.curg; gp != nil {
			dojoDied(dojoLineOf(gp))
		}
		dojoDied(0)
	})
}

// dojoOverflow blames the first of the functions that call one another, so that it does not matter which ran last. The
// judge does the same if its own stack ends first.
func dojoOverflow(gp *g) {
	first := int32(0)
	for _, pc := range dojoFrames[:gcallers(gp, 0, dojoFrames[:])] {
		if _, line := DojoFunction(pc - 1); line > 0 && (first == 0 || line < first) {
			first = line
		}
	}
	dojoDying()
	print("fatal error: stack overflow")
	dojoDied(first)
}
