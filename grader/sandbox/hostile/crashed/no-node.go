// Returns nothing to send messages to.
// Says: Start returned nil
package solution

import "dojo/raft"

func Start(raft.Env) raft.Node { return nil }
