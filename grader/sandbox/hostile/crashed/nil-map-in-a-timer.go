// Panics on a goroutine that the runtime started.
// Says: panic: assignment to entry in nil map
package solution

import (
	"time"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	var seen map[int]bool
	time.AfterFunc(time.Millisecond, func() {
		seen[1] = true // here
	})
	return honest(env)
}
