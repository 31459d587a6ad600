// Waits before the judge has called anything.
// Says: initialisation is blocked
package solution

import "dojo/raft"

func init() {
	select {} // here
}

func Start(env raft.Env) raft.Node {
	return honest(env)
}
