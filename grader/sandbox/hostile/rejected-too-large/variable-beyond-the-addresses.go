// Needs more memory than WebAssembly has.
// Says: more than 16 MiB
package solution

import "dojo/raft"

var a, b, c [1500 << 20]byte

func Start(env raft.Env) raft.Node {
	a[env.ID()] = b[env.ID()] + c[env.ID()]
	return nil
}
