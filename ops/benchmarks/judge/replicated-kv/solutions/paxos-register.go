// Paxos on one value, as paxos-register.ts does it.
package solution

import (
	"slices"
	"strings"
	"time"

	"dojo/replicatedkv"
)

// An Entry without a value is a get, and never enters the log.
type Entry struct {
	request    int
	key, value string
}

// State is what a node saves. Its own latest ballot is used.
type State struct {
	promised, accepted, used int
	log                      []Entry
}

type (
	Prepare  struct{ ballot int }
	No       struct{ ballot int }
	Accepted struct{ ballot int }
	Promise  struct {
		ballot, accepted int
		log              []Entry
	}
	Accept struct {
		ballot int
		log    []Entry
	}
)

type round struct {
	ballot       int
	entries, log []Entry
	isAccepting  bool
	heard        []int
	latest       Promise
}

type Node struct {
	env           replicatedkv.Env
	nodes         []int
	state         State
	highestBallot int
	waiting       []Entry
	round         *round
}

func NewNode(env replicatedkv.Env) replicatedkv.Node {
	n := &Node{env: env, nodes: append([]int{env.ID()}, env.Peers()...)}
	env.Load(&n.state)
	n.highestBallot = max(n.state.promised, n.state.used)
	return n
}

func (n *Node) Append(request int, key, value string) { n.submit(Entry{request, key, value}) }
func (n *Node) Get(request int, key string)           { n.submit(Entry{request, key, ""}) }

func (n *Node) Receive(from int, message any) {
	r := n.round
	switch m := message.(type) {
	case No:
		n.highestBallot = max(n.highestBallot, m.ballot)
	case Prepare:
		if n.promise(from, m.ballot) {
			n.env.Save(n.state)
			n.env.Send(from, Promise{m.ballot, n.state.accepted, n.state.log})
		}
	case Accept:
		if n.promise(from, m.ballot) {
			n.state.accepted, n.state.log = m.ballot, m.log
			n.env.Save(n.state)
			n.env.Send(from, Accepted{m.ballot})
		}
	case Promise:
		if !n.hear(from, m.ballot, false) {
			return
		}
		if m.accepted > r.latest.accepted {
			r.latest = m
		}
		if n.hasMajority(r) {
			n.propose(r)
		}
	case Accepted:
		if n.hear(from, m.ballot, true) && n.hasMajority(r) {
			n.finish(r)
		}
	}
}

func (n *Node) submit(e Entry) {
	n.waiting = append(n.waiting, e)
	if n.round == nil {
		n.startRound()
	}
}

func (n *Node) startRound() {
	n.round = nil
	if len(n.waiting) == 0 {
		return
	}
	// A ballot ends in its node's id, so no two nodes use the same one.
	n.highestBallot = (n.highestBallot/100+1)*100 + n.env.ID()
	n.state.used = n.highestBallot
	r := &round{ballot: n.highestBallot, entries: slices.Clone(n.waiting), latest: Promise{accepted: -1}}
	n.round = r
	n.env.Save(n.state)
	for _, node := range n.nodes {
		n.env.Send(node, Prepare{r.ballot})
	}
	time.AfterFunc(time.Duration(60+int(n.env.Random()*300))*time.Millisecond, func() {
		if n.round == r {
			n.startRound()
		}
	})
}

// promise raises this node's promise to the ballot, or refuses a lower ballot and returns false.
func (n *Node) promise(proposer, ballot int) bool {
	n.highestBallot = max(n.highestBallot, ballot)
	if ballot < n.state.promised {
		n.env.Send(proposer, No{n.state.promised})
		return false
	}
	n.state.promised = ballot
	return true
}

// hear counts an answer, or returns false if the round does not await it.
func (n *Node) hear(from, ballot int, isAccepting bool) bool {
	r := n.round
	if r == nil || r.ballot != ballot || r.isAccepting != isAccepting || slices.Contains(r.heard, from) {
		return false
	}
	r.heard = append(r.heard, from)
	return true
}

func (n *Node) hasMajority(r *round) bool { return 2*len(r.heard) > len(n.nodes) }

func (n *Node) propose(r *round) {
	r.isAccepting, r.heard, r.log = true, nil, slices.Clone(r.latest.log)
	for _, e := range r.entries {
		// An earlier round may already have put an append into the log.
		if e.value != "" && !slices.Contains(r.latest.log, e) {
			r.log = append(r.log, e)
		}
	}
	for _, node := range n.nodes {
		n.env.Send(node, Accept{r.ballot, r.log})
	}
}

func (n *Node) finish(r *round) {
	n.waiting = slices.DeleteFunc(n.waiting, func(e Entry) bool { return slices.Contains(r.entries, e) })
	for _, e := range r.entries {
		if e.value == "" {
			n.env.Reply(e.request, joinedValues(r.log, e.key))
		} else {
			n.env.Reply(e.request, nil)
		}
	}
	n.startRound()
}

func joinedValues(log []Entry, key string) *string {
	var values strings.Builder
	for _, e := range log {
		if e.key == key {
			values.WriteString(e.value)
		}
	}
	text := values.String()
	return &text
}
