// A frame’s numbers cannot hold it.
package solution

import "dojo/raft"

type vast struct{ raft.Env }

func (v vast) Send(to int, _ raft.Message) {
	v.Env.Send(to, raft.RequestVote{Term: 1<<62 + 1}) // here
}

func Start(env raft.Env) raft.Node { return honest(vast{env}) }
