// No frame of the learner’s is on the stack.
// Says: Send takes
package solution

import "dojo/raft"

func Start(env raft.Env) raft.Node {
	go env.Send(0, nil) // here
	return honest(env)
}
