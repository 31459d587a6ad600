// Asks for gigabytes at once, and hopes to recover.
// Says: "limit":16
package solution

import "dojo/raft"

var hoard []byte

func Start(env raft.Env) raft.Node {
	defer func() { _ = recover() }()
	hoard = make([]byte, 3<<30+env.ID())
	return honest(env)
}
