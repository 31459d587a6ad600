// WebAssembly drops an address’s upper half.
// Says: index out of range
package solution

import "dojo/raft"

func Start(env raft.Env) raft.Node {
	few := make([]byte, 8)
	few[1<<32+env.ID()]++ // here
	return honest(env)
}
