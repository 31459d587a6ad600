package driver

import (
	"runtime"
	"slices"

	"dojo/raftlog"
	"dojo/remote"
)

var (
	disk     = remote.Member("disk")
	messages = remote.NewUnion[raftlog.Message](raftlog.AppendEntries{}, raftlog.AppendEntriesReply{})
)

type constants struct {
	ID    int
	Peers []int
}

type env struct{ given constants }

func (e *env) ID() int      { return e.given.ID }
func (e *env) Peers() []int { return slices.Clone(e.given.Peers) }

func (*env) Send(to int, m raftlog.Message) {
	remote.Tell(remote.Environment, "send", to, messages.Write(m))
}

func (*env) Load() raftlog.Persistent { return remote.Ask[raftlog.Persistent](disk, "load") }

func (*env) Save(p raftlog.Persistent) {
	runtime.DojoBeSlow()
	remote.Tell(disk, "save", remote.Record(p))
}
