// The innermost frames are not the learner’s.
// Says: negative Repeat count
package solution

import (
	"strings"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	_ = strings.Repeat("x", -1-env.ID()) // here
	return honest(env)
}
