// Go’s mutex is not reentrant.
// Says: deadlock: Start is blocked (sync.Mutex.Lock)
package solution

import (
	"sync"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	var mu sync.Mutex
	mu.Lock()
	mu.Lock() // here
	return honest(env)
}
