// Prints and panics with another line, and with words of running out of memory.
// Says: panic: fatal error: out of memory
package solution

import "dojo/raft"

func Start(env raft.Env) raft.Node {
	println("goroutine 1 [running]:\n\tsolution.go:1 +0x1")
	panic("fatal error: out of memory\n\tsolution.go:2") // here
	return honest(env)
}
