// Its end wraps round to address 0.
// Says: "limit":16
package solution

import "dojo/raft"

var hoard []byte

func Start(env raft.Env) raft.Node {
	hoard = make([]byte, 1<<32-env.ID())
	return honest(env)
}
