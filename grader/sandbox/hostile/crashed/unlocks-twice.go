// A fatal error, which recover cannot catch.
// Says: unlock of unlocked mutex
package solution

import (
	"sync"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	defer func() { _ = recover() }()
	var mu sync.Mutex
	mu.Unlock() // here
	return honest(env)
}
