// A goroutine starts with a small stack, each doubling copies every frame, and Go frees the larger stack afterwards. So
// the snapshot holds a few ended goroutines with roomy stacks, which go statements use again and again.

package runtime

// This has room for encoding/json.
const dojoSpareBytes = 16 << 10

var dojoSpares [4]*g

// DojoMakeSpares must run once, before the snapshot.
func DojoMakeSpares() {
	systemstack(func() {
		for i := range dojoSpares {
			dojoSpares[i] = malg(dojoSpareBytes)
			casgstatus(dojoSpares[i], _Gidle, _Gdead)
			allgadd(dojoSpares[i])
		}
		// The last one in is the first one out, and DojoWaits should list goroutines in the order of their starts.
		for i := len(dojoSpares) - 1; i >= 0; i-- {
			gfput(getg().m.p.ptr(), dojoSpares[i])
		}
	})
}

// dojoKeepsStack says whether an ended goroutine leaves its stack to the next. If all did, a program that starts many
// would need more memory than in Go.
func dojoKeepsStack(gp *g) bool {
	for _, spare := range &dojoSpares {
		if gp == spare {
			return gp.stack.hi-gp.stack.lo <= dojoSpareBytes
		}
	}
	return false
}
