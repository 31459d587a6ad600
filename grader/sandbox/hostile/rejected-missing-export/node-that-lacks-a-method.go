// Returns a type of its own, which is no node.
// Says: *node does not satisfy raft.Node (missing method Status)
package solution

import "dojo/raft"

type node struct{}

func (*node) Receive(int, raft.Message) {}

func Start(raft.Env) *node { return nil } // here
