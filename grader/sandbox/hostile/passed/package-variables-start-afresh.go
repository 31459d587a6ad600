// Each node, and each restart, has its own.
package solution

import "dojo/raft"

var (
	starts int
	seen   = map[int]bool{}
	table  = [3]int{1, 2, 3}
)

func Start(env raft.Env) raft.Node {
	starts++
	seen[env.ID()] = true
	table[0]++
	if starts != 1 || len(seen) != 1 || table[0] != 2 {
		panic("shared")
	}
	return honest(env)
}
