// Package tinylog is api.d.ts, in Go.
package tinylog

type Entry struct {
	Term    int    `json:"term"`
	Command string `json:"command"`
}

type Persistent struct {
	CurrentTerm int     `json:"currentTerm"`
	Log         []Entry `json:"log"`
}

// A Message is an Append or an AppendReply.
type Message interface{ isMessage() }

type Append struct {
	Term    int     `json:"term"`
	Entries []Entry `json:"entries"`
}

type AppendReply struct {
	Success   bool `json:"success"`
	LastIndex int  `json:"lastIndex"`
}

func (Append) isMessage()      {}
func (AppendReply) isMessage() {}

type Env struct {
	ID    int
	Peers []int
	Send  func(to int, message Message)
	// Load returns nil if nothing was saved.
	Load func() *Persistent
	Save func(Persistent)
}

type Status struct {
	CurrentTerm int     `json:"currentTerm"`
	State       string  `json:"state"`
	Log         []Entry `json:"log"`
	CommitIndex int     `json:"commitIndex"`
}

type Replica interface {
	Status() Status
	Lead(term int)
	Propose(command string)
	Receive(from int, message Message)
}
