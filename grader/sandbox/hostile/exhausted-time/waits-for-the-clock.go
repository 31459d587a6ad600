// The clock stands still during an event.
// Says: "name":"Start"
package solution

import (
	"time"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node { // here
	for began := time.Now(); time.Since(began) < time.Second; {
	}
	return honest(env)
}
