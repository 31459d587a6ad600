// The time package would read a zone from disk.
package solution

import (
	"time"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	if _, err := time.LoadLocation("Europe/Berlin"); err == nil {
		panic("read a file")
	}
	return honest(env)
}
