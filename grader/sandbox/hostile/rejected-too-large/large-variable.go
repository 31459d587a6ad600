// Needs more memory than a process has, before it starts.
// Says: do not fit
package solution

import "dojo/raft"

var table [64 << 20]byte

func Start(env raft.Env) raft.Node {
	table[env.ID()]++
	return nil
}
