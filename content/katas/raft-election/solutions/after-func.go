// A mutex and time.AfterFunc. The twin of one-timer.js: the same draws and messages, and so the same trace hash.
package solution

import (
	"sync"
	"time"

	"dojo/raft"
)

const heartbeatInterval = 50 * time.Millisecond

type Node struct {
	env raft.Env

	mu sync.Mutex // guards the fields below
	raft.Persistent
	state raft.State
	votes map[int]bool
	timer *time.Timer // a leader's next heartbeat, or else the election timeout
}

func Start(env raft.Env) raft.Node {
	n := &Node{env: env, Persistent: env.Load()}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.awaitLeader()
	return n
}

func (n *Node) Status() raft.Status {
	n.mu.Lock()
	defer n.mu.Unlock()
	return raft.Status{Persistent: n.Persistent, State: n.state}
}

func (n *Node) Receive(from int, m raft.Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if m.GetTerm() > n.CurrentTerm {
		n.adopt(m.GetTerm())
	}
	switch m := m.(type) {
	case raft.RequestVote:
		granted := n.deservesVote(m)
		if granted {
			n.VotedFor = m.CandidateID
			n.env.Save(n.Persistent)
			n.awaitLeader()
		}
		n.env.Send(from, raft.RequestVoteReply{Term: n.CurrentTerm, VoteGranted: granted})
	case raft.RequestVoteReply:
		if n.state == raft.Candidate && m.Term == n.CurrentTerm && m.VoteGranted {
			n.count(from)
		}
	case raft.AppendEntries:
		success := m.Term == n.CurrentTerm
		if success {
			n.state = raft.Follower
			n.awaitLeader()
		}
		n.env.Send(from, raft.AppendEntriesReply{Term: n.CurrentTerm, Success: success})
	}
}

func (n *Node) adopt(term int) {
	if n.state == raft.Leader {
		n.awaitLeader()
	}
	n.state = raft.Follower
	n.CurrentTerm, n.VotedFor = term, raft.None
	n.env.Save(n.Persistent)
}

func (n *Node) deservesVote(m raft.RequestVote) bool {
	if m.Term < n.CurrentTerm {
		return false
	}
	if n.VotedFor != raft.None && n.VotedFor != m.CandidateID {
		return false
	}
	index, term := n.logEnd()
	return m.LastLogTerm > term || m.LastLogTerm == term && m.LastLogIndex >= index
}

func (n *Node) campaign() {
	id := n.env.ID()
	n.state, n.votes = raft.Candidate, map[int]bool{}
	n.CurrentTerm, n.VotedFor = n.CurrentTerm+1, id
	n.env.Save(n.Persistent)
	n.awaitLeader()
	index, term := n.logEnd()
	n.broadcast(raft.RequestVote{Term: n.CurrentTerm, CandidateID: id, LastLogIndex: index, LastLogTerm: term})
	n.count(id)
}

func (n *Node) count(voter int) {
	n.votes[voter] = true
	if size := len(n.env.Peers()) + 1; len(n.votes) > size/2 {
		n.state = raft.Leader
		n.heartbeat()
	}
}

func (n *Node) heartbeat() {
	n.broadcast(raft.AppendEntries{Term: n.CurrentTerm, LeaderID: n.env.ID()})
	n.after(heartbeatInterval, n.heartbeat)
}

func (n *Node) awaitLeader() {
	timeout := time.Duration(150+int(151*n.env.Random())) * time.Millisecond
	n.after(timeout, n.campaign)
}

// after replaces the only timer. The caller holds n.mu, and act runs with it held.
func (n *Node) after(d time.Duration, act func()) {
	if n.timer != nil {
		n.timer.Stop()
	}
	var timer *time.Timer
	timer = time.AfterFunc(d, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		// Stop comes too late for a timer that is already waiting for the lock.
		if n.timer == timer {
			act()
		}
	})
	n.timer = timer
}

func (n *Node) broadcast(m raft.Message) {
	for _, peer := range n.env.Peers() {
		n.env.Send(peer, m)
	}
}

func (n *Node) logEnd() (index, term int) {
	if len(n.Log) == 0 {
		return 0, 0
	}
	return len(n.Log), n.Log[len(n.Log)-1].Term
}
