// Its deadline overflows.
package solution

import (
	"math"
	"time"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	time.AfterFunc(math.MaxInt64, func() { panic("fired") })
	go time.Sleep(math.MaxInt64)
	return honest(env)
}
