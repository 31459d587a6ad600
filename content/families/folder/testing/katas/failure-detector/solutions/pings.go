// Pings. Each round asks every peer, and a wrong suspicion lengthens the rounds.
package solution

import (
	"time"

	"dojo/failuredetector"
)

type (
	Ping struct{}
	Pong struct{}
)

type Node struct {
	env              failuredetector.Env
	alive, suspected map[int]bool
	delay            time.Duration
}

func NewNode(env failuredetector.Env) failuredetector.Node {
	n := &Node{env: env, alive: map[int]bool{}, suspected: map[int]bool{}, delay: 350 * time.Millisecond}
	for _, peer := range env.Peers() {
		n.alive[peer] = true
		env.Restore(peer)
	}
	n.round()
	return n
}

func (n *Node) round() {
	erred := false
	for _, peer := range n.env.Peers() {
		if !n.alive[peer] && !n.suspected[peer] {
			n.env.Suspect(peer)
		} else if n.alive[peer] && n.suspected[peer] {
			n.env.Restore(peer)
			erred = true
		}
		n.suspected[peer] = !n.alive[peer]
		n.alive[peer] = false
		n.env.Send(peer, Ping{})
	}
	if erred {
		n.delay += 50 * time.Millisecond
	}
	time.AfterFunc(n.delay, n.round)
}

func (n *Node) Receive(from int, message any) {
	switch message.(type) {
	case Ping:
		n.env.Send(from, Pong{})
	case Pong:
		n.alive[from] = true
	}
}
