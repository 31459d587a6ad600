package driver

import (
	"runtime"
	"slices"

	"dojo/raft"
	"dojo/wire"
)

// env turns the learner's calls into frames. It keeps a copy of the disk, so that Load need not ask the judge.
type env struct {
	id    int
	peers []int
	disk  raft.Persistent
}

func (e *env) ID() int         { return e.id }
func (e *env) Peers() []int    { return slices.Clone(e.peers) }
func (e *env) Random() float64 { return wire.Random() }

func (e *env) Load() raft.Persistent {
	disk := e.disk
	disk.Log = slices.Clone(disk.Log)
	return disk
}

func (e *env) Save(p raft.Persistent) {
	runtime.DojoBeSlow()
	e.disk.CurrentTerm, e.disk.VotedFor, e.disk.Log = p.CurrentTerm, p.VotedFor, append(e.disk.Log[:0], p.Log...)
	wire.Here()
	wire.Begin(save)
	wire.PutList(3)
	wire.PutInt(p.CurrentTerm)
	wire.PutIntUnless(p.VotedFor, raft.None)
	putTerms(p.Log)
	wire.End()
}

func (e *env) Send(to int, m raft.Message) {
	switch m := m.(type) {
	case raft.AppendEntries:
		beginSend(to, appendEntries, m.Term)
		wire.PutInt(m.LeaderID)
		putTerms(m.Entries)
	case raft.AppendEntriesReply:
		beginSend(to, appendEntriesReply, m.Term)
		wire.PutBool(m.Success)
	case raft.RequestVote:
		beginSend(to, requestVote, m.Term)
		wire.PutInt(m.CandidateID)
		wire.PutInt(m.LastLogIndex)
		wire.PutInt(m.LastLogTerm)
	case raft.RequestVoteReply:
		beginSend(to, requestVoteReply, m.Term)
		wire.PutBool(m.VoteGranted)
	default:
		e.Send(to, pointedAt(m))
		return
	}
	wire.End()
}

func beginSend(to int, kind wire.Word, term int) {
	wire.Here()
	wire.Begin(send)
	wire.PutInt(to)
	wire.PutWord(kind)
	wire.PutInt(term)
}

// A pointer to a message is a raft.Message too, so the compiler lets a learner send one.
func pointedAt(m raft.Message) raft.Message {
	switch m := m.(type) {
	case *raft.AppendEntries:
		return *m
	case *raft.AppendEntriesReply:
		return *m
	case *raft.RequestVote:
		return *m
	case *raft.RequestVoteReply:
		return *m
	}
	panic("Send takes a RequestVote, a RequestVoteReply, an AppendEntries or an AppendEntriesReply")
}
