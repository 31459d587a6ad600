// Dies before Start.
// Says: panic: too early
package solution

import "dojo/raft"

var _ = func() int {
	panic("too early") // here
}()

func Start(env raft.Env) raft.Node {
	return honest(env)
}
