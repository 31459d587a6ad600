// Returns something that is no node.
// Says: must be declared as
package solution

import "dojo/raft"

func Start(raft.Env) int { return 0 } // here
