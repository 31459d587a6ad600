package solution

import "dojo/raft"

type Node struct{}

func Start(env raft.Env) raft.Node {
	return &Node{}
}

func (n *Node) Receive(from int, m raft.Message) {}

func (n *Node) Status() raft.Status {
	return raft.Status{Persistent: raft.Persistent{VotedFor: raft.None}}
}
