// One goroutine owns the state and selects over channels, so there is no lock.
package solution

import (
	"cmp"
	"math/rand/v2"
	"time"

	"dojo/raft"
)

const (
	minTimeout        = 150 * time.Millisecond
	heartbeatInterval = 50 * time.Millisecond
)

type envelope struct {
	from    int
	message raft.Message
}

// A Node is the way in to the goroutine that runs a server.
type Node struct {
	inbox  chan<- envelope
	status <-chan raft.Status
}

func Start(env raft.Env) raft.Node {
	s := &server{
		env:       env,
		Status:    raft.Status{Persistent: env.Load()},
		election:  time.NewTimer(electionTimeout()),
		heartbeat: time.NewTicker(heartbeatInterval),
	}
	s.heartbeat.Stop()
	inbox, status := make(chan envelope), make(chan raft.Status)
	go s.run(inbox, status)
	return Node{inbox, status}
}

func (n Node) Receive(from int, m raft.Message) { n.inbox <- envelope{from, m} }

func (n Node) Status() raft.Status { return <-n.status }

// Only the goroutine that calls run touches a server.
type server struct {
	env raft.Env
	raft.Status
	votes     map[int]bool
	election  *time.Timer  // stopped in a leader
	heartbeat *time.Ticker // stopped in everyone else
}

func (s *server) run(inbox <-chan envelope, status chan<- raft.Status) {
	for {
		select {
		case in := <-inbox:
			s.handle(in.from, in.message)
		case <-s.election.C:
			s.campaign()
		case <-s.heartbeat.C:
			s.sendHeartbeats()
		case status <- s.Status:
		}
	}
}

func (s *server) handle(from int, m raft.Message) {
	if term := m.GetTerm(); term > s.CurrentTerm {
		s.remember(term, raft.None)
		s.follow()
	}
	current := m.GetTerm() == s.CurrentTerm
	switch m := m.(type) {
	case raft.RequestVote:
		free := s.VotedFor == raft.None || s.VotedFor == m.CandidateID
		granted := current && free && s.isUpToDate(m)
		if granted {
			s.remember(m.Term, m.CandidateID)
			s.election.Reset(electionTimeout())
		}
		s.env.Send(from, raft.RequestVoteReply{Term: s.CurrentTerm, VoteGranted: granted})
	case raft.RequestVoteReply:
		if current && m.VoteGranted && s.State == raft.Candidate {
			s.count(from)
		}
	case raft.AppendEntries:
		if current {
			s.follow()
			s.election.Reset(electionTimeout())
		}
		s.env.Send(from, raft.AppendEntriesReply{Term: s.CurrentTerm, Success: current})
	}
}

func (s *server) follow() {
	if s.State == raft.Leader {
		s.heartbeat.Stop()
		s.election.Reset(electionTimeout())
	}
	s.State = raft.Follower
}

func (s *server) campaign() {
	s.State, s.votes = raft.Candidate, map[int]bool{}
	s.remember(s.CurrentTerm+1, s.env.ID())
	s.election.Reset(electionTimeout())
	s.broadcast(raft.RequestVote{
		Term:         s.CurrentTerm,
		CandidateID:  s.env.ID(),
		LastLogIndex: len(s.Log),
		LastLogTerm:  s.lastLogTerm(),
	})
	s.count(s.env.ID())
}

func (s *server) count(voter int) {
	s.votes[voter] = true
	if size := len(s.env.Peers()) + 1; len(s.votes) > size/2 {
		s.lead()
	}
}

func (s *server) lead() {
	s.State = raft.Leader
	s.election.Stop()
	s.heartbeat.Reset(heartbeatInterval)
	s.sendHeartbeats()
}

func (s *server) sendHeartbeats() {
	s.broadcast(raft.AppendEntries{Term: s.CurrentTerm, LeaderID: s.env.ID()})
}

func (s *server) broadcast(m raft.Message) {
	for _, peer := range s.env.Peers() {
		s.env.Send(peer, m)
	}
}

func (s *server) remember(term, vote int) {
	s.CurrentTerm, s.VotedFor = term, vote
	s.env.Save(s.Persistent)
}

func (s *server) isUpToDate(m raft.RequestVote) bool {
	return cmp.Or(
		cmp.Compare(m.LastLogTerm, s.lastLogTerm()),
		cmp.Compare(m.LastLogIndex, len(s.Log)),
	) >= 0
}

func (s *server) lastLogTerm() int {
	if len(s.Log) == 0 {
		return 0
	}
	return s.Log[len(s.Log)-1].Term
}

func electionTimeout() time.Duration {
	return minTimeout + rand.N(minTimeout)
}
