// Fills its memory bit by bit.
// Says: "limit":16
package solution

import "dojo/raft"

var hoard [][]byte

func Start(env raft.Env) raft.Node {
	for env.ID() >= 0 {
		hoard = append(hoard, make([]byte, 4096))
	}
	return honest(env)
}
