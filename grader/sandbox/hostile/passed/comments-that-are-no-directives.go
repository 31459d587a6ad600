// Only look like them.
package solution

import "dojo/raft"

//line up the votes
// go:noinline
const text = `
//go:linkname a b
`

func Start(env raft.Env) raft.Node {
	return honest(env)
}
