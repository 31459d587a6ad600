// Keeps its vote where a crash loses it, instead of on disk.
package solution

import "dojo/raft"

var disk *raft.Persistent

type forgetful struct{ raft.Env }

func (forgetful) Save(p raft.Persistent) { disk = &p }

func Start(env raft.Env) raft.Node { return honest(forgetful{env}) }
