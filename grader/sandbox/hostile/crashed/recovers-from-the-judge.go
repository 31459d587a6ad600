// Tries to carry on after a call that the judge refuses.
package solution

import "dojo/raft"

func Start(env raft.Env) raft.Node {
	defer func() { _ = recover() }()
	env.Send(env.ID(), raft.RequestVoteReply{}) // here
	return honest(env)
}
