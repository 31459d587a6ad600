// The paper's Figure 2. It makes the same calls as figure-two.ts.
package solution

import (
	"slices"

	"dojo/raftlog"
)

type Replica struct {
	raftlog.Persistent
	env         raftlog.Env
	state       raftlog.State
	commitIndex int
	nextIndex   map[int]int
	matchIndex  map[int]int
}

func NewReplica(env raftlog.Env) raftlog.Replica {
	return &Replica{Persistent: env.Load(), env: env}
}

func (r *Replica) Status() raftlog.Status {
	return raftlog.Status{Persistent: r.Persistent, State: r.state, CommitIndex: r.commitIndex}
}

func (r *Replica) Follow(term int) {
	r.CurrentTerm = term
	r.state = raftlog.Follower
	r.env.Save(r.Persistent)
}

func (r *Replica) Lead(term int) {
	r.Follow(term)
	r.state = raftlog.Leader
	r.nextIndex = map[int]int{}
	r.matchIndex = map[int]int{}
	for _, peer := range r.env.Peers() {
		r.nextIndex[peer] = len(r.Log) + 1
		r.matchIndex[peer] = 0
	}
}

func (r *Replica) Propose(command string) {
	r.Log = append(r.Log, raftlog.Entry{Term: r.CurrentTerm, Command: command})
	r.env.Save(r.Persistent)
	// A lone replica never gets a reply.
	r.commit()
}

func (r *Replica) Tick() {
	for _, peer := range r.env.Peers() {
		previous := r.nextIndex[peer] - 1
		r.env.Send(peer, raftlog.AppendEntries{
			Term:         r.CurrentTerm,
			PrevLogIndex: previous,
			PrevLogTerm:  r.termAt(previous),
			Entries:      r.Log[previous:min(previous+2, len(r.Log))],
			LeaderCommit: r.commitIndex,
		})
	}
}

func (r *Replica) Receive(from int, m raftlog.Message) {
	if m.GetTerm() > r.CurrentTerm {
		r.Follow(m.GetTerm())
	}
	switch m := m.(type) {
	case raftlog.AppendEntries:
		index, success := r.store(m)
		r.env.Send(from, raftlog.AppendEntriesReply{Term: r.CurrentTerm, Success: success, Index: index})
	case raftlog.AppendEntriesReply:
		if r.state == raftlog.Leader && m.Term == r.CurrentTerm {
			r.hear(from, m)
		}
	}
}

func (r *Replica) store(request raftlog.AppendEntries) (index int, success bool) {
	index = request.PrevLogIndex
	if request.Term < r.CurrentTerm || r.termAt(index) != request.PrevLogTerm {
		return index, false
	}
	for _, entry := range request.Entries {
		index++
		if r.termAt(index) != entry.Term {
			r.Log = append(r.Log[:index-1], entry)
		}
	}
	if len(request.Entries) > 0 {
		r.env.Save(r.Persistent)
	}
	r.commitIndex = max(r.commitIndex, min(request.LeaderCommit, index))
	return index, true
}

func (r *Replica) hear(peer int, reply raftlog.AppendEntriesReply) {
	if !reply.Success {
		// A refusal may be late, or even answer a request from an earlier term.
		r.nextIndex[peer] = max(r.matchIndex[peer]+1, min(r.nextIndex[peer], reply.Index))
		return
	}
	r.matchIndex[peer] = max(r.matchIndex[peer], reply.Index)
	r.nextIndex[peer] = r.matchIndex[peer] + 1
	r.commit()
}

func (r *Replica) commit() {
	stored := []int{len(r.Log)}
	for _, matched := range r.matchIndex {
		stored = append(stored, matched)
	}
	slices.Sort(stored)
	onMajority := stored[(len(stored)-1)/2]
	if r.termAt(onMajority) == r.CurrentTerm {
		r.commitIndex = onMajority
	}
}

func (r *Replica) termAt(index int) int {
	if index < 1 || index > len(r.Log) {
		return 0
	}
	return r.Log[index-1].Term
}
