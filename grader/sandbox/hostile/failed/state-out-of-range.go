// Reports a role that does not exist.
// Says: State(7)
package solution

import "dojo/raft"

type odd struct{ raft.Node }

func (o odd) Status() raft.Status {
	status := o.Node.Status()
	status.State = 7
	return status
}

func Start(env raft.Env) raft.Node { return odd{honest(env)} }
