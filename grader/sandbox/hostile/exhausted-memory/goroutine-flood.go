// Each goroutine has a stack.
// Says: "limit":16
package solution

import "dojo/raft"

func Start(env raft.Env) raft.Node {
	for env.ID() >= 0 {
		go func() { select {} }()
	}
	return honest(env)
}
