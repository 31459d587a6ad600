// Package driver connects the contract to the shared frames.
package driver

import (
	"encoding/json"

	"dojo/remote"
	"dojo/tinylog"
)

var (
	disk     = remote.Member("disk")
	messages = remote.NewUnion[tinylog.Message](tinylog.Append{}, tinylog.AppendReply{})
)

// NewReplica takes the learner's function of that name.
func NewReplica[R tinylog.Replica](create func(tinylog.Env) R) {
	var replica R
	remote.Synchronous("Replica", func(given remote.Arguments) any {
		env := tinylog.Env{
			Send: func(to int, message tinylog.Message) {
				remote.Tell(remote.Environment, "send", to, messages.Write(message))
			},
			Load: func() *tinylog.Persistent { return remote.Ask[*tinylog.Persistent](disk, "load") },
			Save: func(state tinylog.Persistent) { remote.Tell(disk, "save", remote.Record(state)) },
		}
		given.Into(&env)
		replica = create(env)
		remote.Fields(func() any { return replica.Status() })
		return nil
	})
	remote.Synchronous("lead", func(given remote.Arguments) any {
		var term int
		given.Into(&term)
		replica.Lead(term)
		return nil
	})
	remote.Synchronous("propose", func(given remote.Arguments) any {
		var command string
		given.Into(&command)
		replica.Propose(command)
		return nil
	})
	remote.Synchronous("receive", func(given remote.Arguments) any {
		var from int
		var message json.RawMessage
		given.Into(&from, &message)
		replica.Receive(from, messages.Read(message))
		return nil
	})
}
