// WebAssembly has memory at address 0.
// Says: nil pointer dereference
package solution

import "dojo/raft"

func Start(env raft.Env) raft.Node {
	var far *[1 << 20]int
	far[env.ID()+5000]++ // here
	return honest(env)
}
