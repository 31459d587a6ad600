// Blocks the judge’s own question.
// Says: deadlock: Status is blocked (chan receive)
package solution

import "dojo/raft"

type mute struct{ raft.Node }

func (mute) Status() raft.Status {
	return <-make(chan raft.Status) // here
}

func Start(env raft.Env) raft.Node { return mute{honest(env)} }
