// Allocates many times its memory while timers run, and keeps a third of it.
package solution

import (
	"time"

	"dojo/raft"
)

var kept, latest []byte

func Start(env raft.Env) raft.Node {
	kept = make([]byte, 5<<20)
	time.AfterFunc(time.Millisecond, func() {
		for range 200 {
			latest = make([]byte, 100_000)
		}
	})
	return honest(env)
}
