// Package driver connects the contract to the shared frames.
package driver

import (
	"runtime"
	"slices"

	"dojo/raftlog"
	"dojo/remote"
	"dojo/wire"
)

var replica raftlog.Replica

func init() {
	wire.Made = &replica
	wire.Enumeration, wire.Constants = "raftlog.State", []string{"Follower", "Leader"}
}

// NewReplica takes the learner's function of that name.
func NewReplica[R raftlog.Replica](create func(raftlog.Env) R) {
	runtime.DojoShuffles = true
	export("Replica", func(given constants) {
		if replica = create(&env{given}); replica == nil {
			panic("NewReplica returned nil instead of a replica")
		}
		remote.Fields(changedFields)
	})
	export("follow", func(term int) { replica.Follow(term) })
	export("lead", func(term int) { replica.Lead(term) })
	export("propose", func(command string) { replica.Propose(command) })
	remote.Synchronous("tick", func(remote.Arguments) any {
		replica.Tick()
		return nil
	})
	remote.Synchronous("receive", func(given remote.Arguments) any {
		var from int
		var message remote.JSON
		given.Into(&from, &message)
		replica.Receive(from, messages.Read(message))
		return nil
	})
}

func export[T any](name string, run func(T)) {
	remote.Synchronous(name, func(given remote.Arguments) any {
		var argument T
		given.Into(&argument)
		run(argument)
		return nil
	})
}

type fields struct {
	CurrentTerm int
	State       string
	Log         []raftlog.Entry
	CommitIndex int
}

// told is what the judge heard last.
var told fields

// changedFields spares most events the cost of writing the log.
func changedFields() any {
	wire.Doing("Status")
	now := replica.Status()
	state := now.State.String()
	if now.CurrentTerm == told.CurrentTerm && state == told.State && now.CommitIndex == told.CommitIndex &&
		slices.Equal(now.Log, told.Log) {
		return nil
	}
	told = fields{now.CurrentTerm, state, append(told.Log[:0], now.Log...), now.CommitIndex}
	return told
}
