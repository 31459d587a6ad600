// A mutex and goroutines that sleep, as Raft courses teach it: no timer is ever stopped or reset.
package solution

import (
	"sync"
	"time"

	"dojo/raft"
)

const (
	// An election may start one tick late, which the 20 ms of slack allow.
	tick              = 20 * time.Millisecond
	heartbeatInterval = 50 * time.Millisecond
)

// The methods that do not lock mu expect their caller to hold it.
type Node struct {
	env   raft.Env
	id    int
	peers []int

	mu          sync.Mutex // guards the fields below
	currentTerm int
	votedFor    int
	log         []raft.Entry
	state       raft.State
	votes       map[int]bool
	electionAt  time.Time
}

func Start(env raft.Env) raft.Node {
	saved := env.Load()
	n := &Node{
		env:         env,
		id:          env.ID(),
		peers:       env.Peers(),
		currentTerm: saved.CurrentTerm,
		votedFor:    saved.VotedFor,
		log:         saved.Log,
	}
	n.postponeElection()
	go n.ticker()
	return n
}

func (n *Node) Status() raft.Status {
	n.mu.Lock()
	defer n.mu.Unlock()
	return raft.Status{Persistent: n.persistent(), State: n.state}
}

func (n *Node) Receive(from int, m raft.Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if m.GetTerm() > n.currentTerm {
		n.adopt(m.GetTerm())
	}
	switch m := m.(type) {
	case raft.RequestVote:
		n.env.Send(from, n.requestVote(m))
	case raft.AppendEntries:
		n.env.Send(from, n.appendEntries(m))
	case raft.RequestVoteReply:
		if n.state == raft.Candidate && m.Term == n.currentTerm && m.VoteGranted {
			n.count(from)
		}
	}
}

func (n *Node) ticker() {
	for {
		time.Sleep(tick)
		n.mu.Lock()
		if n.state != raft.Leader && !time.Now().Before(n.electionAt) {
			n.startElection()
		}
		n.mu.Unlock()
	}
}

// lead runs for as long as the node leads the given term.
func (n *Node) lead(term int) {
	for n.sendHeartbeats(term) {
		time.Sleep(heartbeatInterval)
	}
}

// sendHeartbeats reports whether the node still leads the given term.
func (n *Node) sendHeartbeats(term int) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.state != raft.Leader || n.currentTerm != term {
		return false
	}
	for _, peer := range n.peers {
		n.env.Send(peer, raft.AppendEntries{Term: term, LeaderID: n.id})
	}
	return true
}

func (n *Node) requestVote(args raft.RequestVote) raft.RequestVoteReply {
	reply := raft.RequestVoteReply{Term: n.currentTerm}
	free := n.votedFor == raft.None || n.votedFor == args.CandidateID
	if args.Term == n.currentTerm && free && n.isUpToDate(args) {
		n.votedFor = args.CandidateID
		n.env.Save(n.persistent())
		n.postponeElection()
		reply.VoteGranted = true
	}
	return reply
}

func (n *Node) appendEntries(args raft.AppendEntries) raft.AppendEntriesReply {
	reply := raft.AppendEntriesReply{Term: n.currentTerm}
	if args.Term == n.currentTerm {
		n.state = raft.Follower
		n.postponeElection()
		reply.Success = true
	}
	return reply
}

func (n *Node) adopt(term int) {
	if n.state == raft.Leader {
		n.postponeElection()
	}
	n.state = raft.Follower
	n.currentTerm, n.votedFor = term, raft.None
	n.env.Save(n.persistent())
}

func (n *Node) startElection() {
	n.state, n.votes = raft.Candidate, map[int]bool{}
	n.currentTerm++
	n.votedFor = n.id
	n.env.Save(n.persistent())
	n.postponeElection()
	args := raft.RequestVote{Term: n.currentTerm, CandidateID: n.id}
	args.LastLogIndex, args.LastLogTerm = n.logEnd()
	for _, peer := range n.peers {
		n.env.Send(peer, args)
	}
	n.count(n.id)
}

func (n *Node) count(voter int) {
	n.votes[voter] = true
	if size := len(n.peers) + 1; len(n.votes) > size/2 {
		n.state = raft.Leader
		go n.lead(n.currentTerm)
	}
}

func (n *Node) postponeElection() {
	timeout := time.Duration(150+150*n.env.Random()) * time.Millisecond
	n.electionAt = time.Now().Add(timeout)
}

func (n *Node) isUpToDate(args raft.RequestVote) bool {
	index, term := n.logEnd()
	if args.LastLogTerm != term {
		return args.LastLogTerm > term
	}
	return args.LastLogIndex >= index
}

func (n *Node) logEnd() (index, term int) {
	if len(n.log) == 0 {
		return 0, 0
	}
	return len(n.log), n.log[len(n.log)-1].Term
}

func (n *Node) persistent() raft.Persistent {
	return raft.Persistent{CurrentTerm: n.currentTerm, VotedFor: n.votedFor, Log: n.log}
}
