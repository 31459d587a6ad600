package solution

import (
	"fmt"

	"dojo/tinylog"
)

type replica struct {
	tinylog.Persistent
	env         tinylog.Env
	state       string
	commitIndex int
}

func NewReplica(env tinylog.Env) tinylog.Replica {
	r := &replica{env: env, state: "Follower"}
	if saved := env.Load(); saved != nil {
		r.Persistent = *saved
	}
	return r
}

func (r *replica) Status() tinylog.Status {
	return tinylog.Status{CurrentTerm: r.CurrentTerm, State: r.state, Log: r.Log, CommitIndex: r.commitIndex}
}

func (r *replica) Lead(term int) {
	r.CurrentTerm = term
	r.state = "Leader"
	r.env.Save(r.Persistent)
}

func (r *replica) Propose(command string) {
	r.Log = append(r.Log, tinylog.Entry{Term: r.CurrentTerm, Command: fmt.Sprint(command, " at ", r.env.ID)})
	r.env.Save(r.Persistent)
	for _, peer := range r.env.Peers {
		r.env.Send(peer, tinylog.Append{Term: r.CurrentTerm, Entries: r.Log})
	}
}

func (r *replica) Receive(from int, message tinylog.Message) {
	switch message := message.(type) {
	case tinylog.AppendReply:
		if message.Success {
			r.commitIndex = message.LastIndex
		}
	case tinylog.Append:
		success := message.Term >= r.CurrentTerm
		if success {
			r.Persistent = tinylog.Persistent{CurrentTerm: message.Term, Log: message.Entries}
			r.state = "Follower"
			r.env.Save(r.Persistent)
		}
		r.env.Send(from, tinylog.AppendReply{Success: success, LastIndex: len(r.Log)})
	}
}
