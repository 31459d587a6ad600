// Package raftlog is the contract of Raft log replication: what you declare,
// and what the judge passes to each replica.
//
// Write one file in package solution that imports "dojo/raftlog" and declares
//
//	func NewReplica(env raftlog.Env) raftlog.Replica
//
// The judge calls NewReplica at first, and after every crash. Each replica is a
// process of its own, and only what you pass to [Env.Save] survives a crash.
// Indexes start at 1: entry i is Log[i-1]. Index 0 has term 0.
//
// The judge holds the elections, so you need no votes. No time passes, so it is
// an error to sleep or to leave a timer running.
//
// The judge makes one call at a time, so you need no goroutines and no mutex.
// If you use them, an event lasts until all your goroutines are blocked. The
// judge varies their order, so let Save return before any goroutine can Send a
// message that depends on it.
//
// The only other packages are bytes, cmp, container/heap, container/list,
// container/ring, context, crypto/sha256, encoding/base64, encoding/binary,
// encoding/hex, encoding/json, errors, fmt, hash/fnv, io, iter, log, maps,
// math, math/bits, math/rand, math/rand/v2, slices, sort, strconv, strings,
// sync, sync/atomic, time, unicode and unicode/utf8. To debug, use fmt.Println.
package raftlog

// A Replica keeps one node's copy of the log.
type Replica interface {
	// Follow says that you voted for another replica in this higher term. Save
	// it, and follow.
	Follow(term int)

	// Lead says that you won this higher term. Save it, and lead. Add no entry
	// of your own. Real leaders usually add a blank one, so that older
	// entries can commit.
	Lead(term int)

	// Propose appends a client's command. The judge calls it only on a Leader.
	Propose(command string)

	// Tick sends every peer an [AppendEntries]. The judge calls it again and
	// again on a Leader. You may also send on leading, on a proposal and on a
	// reply.
	Tick()

	// Receive adopts a higher term as a follower, and answers every
	// [AppendEntries] once. The message is yours to keep.
	Receive(from int, m Message)

	// Status reports what the replica holds in memory. The judge calls it after
	// every event, and it must change nothing.
	Status() Status
}

// Env is everything a replica can access. Any goroutine may call its methods.
type Env interface {
	// ID returns this replica's id, which is at least 0.
	ID() int

	// Peers returns the other replicas' ids in a new slice: not necessarily
	// 0 … n − 1, and perhaps none.
	Peers() []int

	// Send sends a copy of m to a peer. It may be lost, delayed, duplicated or
	// overtaken.
	Send(to int, m Message)

	// Load returns the last saved state, and even a first start may find one.
	// Otherwise it returns term 0 and an empty log.
	Load() Persistent

	// Save replaces the saved state with a copy of p, and is durable once it
	// returns. Other goroutines may run until then.
	Save(p Persistent)
}

// An Entry is one entry of the log.
type Entry struct {
	Term    int
	Command string
}

// Persistent is what a replica keeps on stable storage.
type Persistent struct {
	CurrentTerm int
	Log         []Entry
}

// Status is a replica's state as the judge sees it after each event.
type Status struct {
	Persistent
	State State
	// Entries up to here are committed. It starts at 0, also after a crash.
	CommitIndex int
}

// State is a replica's role in its current term.
type State int

// A replica starts as a Follower.
const (
	Follower State = iota
	Leader
)

// String returns the role's name, such as "Leader".
func (s State) String() string {
	switch s {
	case Follower:
		return "Follower"
	case Leader:
		return "Leader"
	}
	return "invalid State"
}

// A Message is an [AppendEntries] or an [AppendEntriesReply]. It arrives as a
// value, never a pointer: use a type switch to tell which. Every message
// carries its sender's current term.
type Message interface {
	// GetTerm returns the message's Term field.
	GetTerm() int

	isMessage()
}

// AppendEntries is a leader's request to a follower.
type AppendEntries struct {
	Term         int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []Entry // after PrevLogIndex: at most two, and perhaps none
	LeaderCommit int
}

// AppendEntriesReply answers an [AppendEntries].
type AppendEntriesReply struct {
	Term    int
	Success bool
	// On success, the request's PrevLogIndex plus its number of entries.
	// Otherwise the PrevLogIndex that was refused.
	Index int
}

func (m AppendEntries) GetTerm() int      { return m.Term }
func (m AppendEntriesReply) GetTerm() int { return m.Term }

func (AppendEntries) isMessage()      {}
func (AppendEntriesReply) isMessage() {}
