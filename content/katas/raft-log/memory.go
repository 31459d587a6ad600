package solution

import "dojo/raftlog"

type Replica struct{}

func NewReplica(env raftlog.Env) raftlog.Replica {
	return &Replica{}
}

func (r *Replica) Follow(term int) {}

func (r *Replica) Lead(term int) {}

func (r *Replica) Propose(command string) {}

func (r *Replica) Tick() {}

func (r *Replica) Receive(from int, m raftlog.Message) {}

func (r *Replica) Status() raftlog.Status {
	return raftlog.Status{}
}
