// Waits for time, which stands still during an event.
// Says: No time passes
package solution

import (
	"time"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	time.Sleep(time.Second) // here
	return honest(env)
}
