// Ends its process.
// Says: log.Fatal
package solution

import (
	"log"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	log.Fatal("enough") // here
	return honest(env)
}
