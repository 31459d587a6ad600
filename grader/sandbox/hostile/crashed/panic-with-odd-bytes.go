// Its message is no text, and never ends.
// Says: panic: 
package solution

import (
	"strings"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	panic(strings.Repeat("\x00\xff\xed\xa0\x80", 200_000)) // here
	return honest(env)
}
