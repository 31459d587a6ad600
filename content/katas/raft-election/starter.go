package solution

import (
	"sync"

	"dojo/raft"
)

type Node struct {
	env raft.Env

	mu          sync.Mutex // guards the fields below
	currentTerm int
	votedFor    int // a node's id, or raft.None
	log         []raft.Entry
	state       raft.State
}

// Start runs at the first start and after every crash.
func Start(env raft.Env) raft.Node {
	saved := env.Load()
	n := &Node{
		env:         env,
		currentTerm: saved.CurrentTerm,
		votedFor:    saved.VotedFor,
		log:         saved.Log,
		state:       raft.Follower,
	}
	// From here on, a node that hears from no leader starts an election.
	return n
}

// Receive answers a request with n.env.Send(from, …).
func (n *Node) Receive(from int, m raft.Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	switch m := m.(type) {
	case raft.RequestVote:
		_ = m // Term, CandidateID, LastLogIndex, LastLogTerm
	case raft.RequestVoteReply:
		_ = m // Term, VoteGranted
	case raft.AppendEntries:
		_ = m // Term, LeaderID, Entries (always empty)
	case raft.AppendEntriesReply:
		_ = m // Term, Success
	}
}

// Status tells the judge what the node holds in memory.
func (n *Node) Status() raft.Status {
	n.mu.Lock()
	defer n.mu.Unlock()
	return raft.Status{Persistent: n.persistent(), State: n.state}
}

// save writes term, vote and log to disk. You decide when.
func (n *Node) save() {
	n.env.Save(n.persistent())
}

func (n *Node) persistent() raft.Persistent {
	return raft.Persistent{
		CurrentTerm: n.currentTerm,
		VotedFor:    n.votedFor,
		Log:         n.log,
	}
}

// logEnd returns where this node's log ends, as a RequestVote states it.
func (n *Node) logEnd() (index, term int) {
	if len(n.log) == 0 {
		return 0, 0
	}
	return len(n.log), n.log[len(n.log)-1].Term
}
