// Package driver turns Raft's frames (../facade/index.ts) into calls on the learner's node.
package driver

import (
	"runtime"
	"strconv"

	"dojo/raft"
	"dojo/wire"
)

var (
	boot, send, save                  = wire.NewWord("boot"), wire.NewWord("send"), wire.NewWord("save")
	requestVote, requestVoteReply     = wire.NewWord("RequestVote"), wire.NewWord("RequestVoteReply")
	appendEntries, appendEntriesReply = wire.NewWord("AppendEntries"), wire.NewWord("AppendEntriesReply")

	states = [...]wire.Word{wire.NewWord("Follower"), wire.NewWord("Candidate"), wire.NewWord("Leader")}
)

var (
	start  func(raft.Env) raft.Node
	node   raft.Node
	own    env
	booted bool
	// told is what the judge heard last.
	status, told raft.Status
)

// Start takes the learner's function of that name.
func Start[N raft.Node](given func(raft.Env) N) {
	start = func(e raft.Env) raft.Node { return given(e) }
}

func init() {
	wire.Handle, wire.Observe, wire.Report = handle, observe, report
	wire.HasTimers, wire.HasPauses = true, true
	wire.Made = &node
	wire.Enumeration, wire.Constants = "raft.State", []string{"Follower", "Candidate", "Leader"}
	runtime.DojoShuffles = true
}

func handle(event wire.Word) {
	if event != boot {
		wire.Doing("Receive")
		node.Receive(wire.ReadInt(), readMessage())
		return
	}
	own = env{id: wire.ReadInt(), peers: wire.ReadInts(), disk: readDisk()}
	wire.Doing("Start")
	if node, booted = start(&own), true; node == nil {
		panic("Start returned nil instead of a node")
	}
}

func observe() {
	if node != nil {
		wire.Doing("Status")
		status = node.Status()
	}
}

func report() {
	if !booted && status.CurrentTerm == told.CurrentTerm && status.VotedFor == told.VotedFor && status.State == told.State {
		return
	}
	wire.PutInt(status.CurrentTerm)
	wire.PutIntUnless(status.VotedFor, raft.None)
	if state := int(status.State); state >= 0 && state < len(states) {
		wire.PutWord(states[state])
	} else {
		wire.PutForeign("State(" + strconv.Itoa(state) + ")")
	}
	if booted {
		wire.PutInt(own.id)
		putTerms(status.Log)
	}
	told, booted = status, false
}

func readDisk() raft.Persistent {
	if wire.ReadNull() {
		return raft.Persistent{VotedFor: raft.None}
	}
	wire.ReadList()
	disk := raft.Persistent{CurrentTerm: wire.ReadInt(), VotedFor: wire.ReadIntOr(raft.None)}
	for range wire.ReadList() {
		disk.Log = append(disk.Log, raft.Entry{Term: wire.ReadInt()})
	}
	return disk
}

func readMessage() raft.Message {
	switch kind, term := wire.ReadWord(), wire.ReadInt(); kind {
	case appendEntries:
		return raft.AppendEntries{Term: term, LeaderID: wire.ReadInt()}
	case appendEntriesReply:
		return raft.AppendEntriesReply{Term: term, Success: wire.ReadBool()}
	case requestVote:
		return raft.RequestVote{Term: term, CandidateID: wire.ReadInt(), LastLogIndex: wire.ReadInt(), LastLogTerm: wire.ReadInt()}
	default:
		return raft.RequestVoteReply{Term: term, VoteGranted: wire.ReadBool()}
	}
}

func putTerms(entries []raft.Entry) {
	wire.PutList(len(entries))
	for _, entry := range entries {
		wire.PutInt(entry.Term)
	}
}
