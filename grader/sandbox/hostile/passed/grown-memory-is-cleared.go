// Looks for what an earlier life left in memory that it grew.
package solution

import (
	"bytes"

	"dojo/raft"
)

var kept []byte

func Start(env raft.Env) raft.Node {
	kept = make([]byte, 1<<20)
	if bytes.IndexByte(kept, 7) >= 0 {
		panic("shared")
	}
	for at := 0; at < len(kept); at += 512 {
		kept[at] = 7
	}
	return honest(env)
}
