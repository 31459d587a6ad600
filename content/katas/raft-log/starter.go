package solution

import "dojo/raftlog"

type Replica struct {
	env         raftlog.Env
	currentTerm int
	state       raftlog.State
	log         []raftlog.Entry
	commitIndex int
}

// NewReplica runs at the first start and after every crash.
func NewReplica(env raftlog.Env) raftlog.Replica {
	saved := env.Load()
	return &Replica{
		env:         env,
		currentTerm: saved.CurrentTerm,
		state:       raftlog.Follower,
		log:         saved.Log,
	}
}

// Follow says that you voted for another replica in this term.
func (r *Replica) Follow(term int) {}

// Lead says that you won this term.
func (r *Replica) Lead(term int) {}

// Propose asks you, the leader, to add a client's command.
func (r *Replica) Propose(command string) {}

// Tick sends each of r.env.Peers() an AppendEntries.
func (r *Replica) Tick() {}

// Receive answers a request with r.env.Send(from, …).
func (r *Replica) Receive(from int, m raftlog.Message) {
	switch m := m.(type) {
	case raftlog.AppendEntries:
		_ = m // Term, PrevLogIndex, PrevLogTerm, Entries, LeaderCommit
	case raftlog.AppendEntriesReply:
		_ = m // Term, Success, Index
	}
}

// Status tells the judge what the replica holds in memory.
func (r *Replica) Status() raftlog.Status {
	return raftlog.Status{
		Persistent:  r.persistent(),
		State:       r.state,
		CommitIndex: r.commitIndex,
	}
}

// save writes term and log to disk. You decide when.
func (r *Replica) save() {
	r.env.Save(r.persistent())
}

func (r *Replica) persistent() raftlog.Persistent {
	return raftlog.Persistent{CurrentTerm: r.currentTerm, Log: r.log}
}

// termAt returns the term of an entry, counted from 1, or 0 if there is none.
func (r *Replica) termAt(index int) int {
	if index < 1 || index > len(r.log) {
		return 0
	}
	return r.log[index-1].Term
}
