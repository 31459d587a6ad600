// The twin of class-and-loops.ts: it makes the same draws, so it has the same trace hash.

package solution

import (
	"slices"

	"dojo/clocks"
)

type process struct {
	id  int
	now clocks.Stamp
}

func NewProcess(id, processes int) clocks.Process {
	return &process{id: id, now: clocks.Stamp{Vector: make([]int, processes)}}
}

// Clock returns a copy, because later events write to the process's own slice.
func (p *process) Clock() clocks.Stamp {
	stamp := p.now
	stamp.Vector = slices.Clone(p.now.Vector)
	return stamp
}

func (p *process) LocalEvent() clocks.Stamp {
	p.now.Lamport++
	p.now.Vector[p.id]++
	return p.Clock()
}

func (p *process) Send(receiver int) clocks.Message {
	return clocks.Message{From: p.id, To: receiver, Stamp: p.LocalEvent()}
}

func (p *process) Receive(m clocks.Message) clocks.Stamp {
	p.now.Lamport = max(p.now.Lamport, m.Lamport)
	for i, entry := range m.Vector {
		p.now.Vector[i] = max(p.now.Vector[i], entry)
	}
	return p.LocalEvent()
}

// A letter is a message in flight, with its number.
type letter struct {
	messageID int
	message   clocks.Message
}

func Simulate(processes, ticks int, random func() float64) []clocks.Event {
	pick := func(n int) int { return int(random() * float64(n)) }

	nodes := make([]clocks.Process, processes)
	for id := range nodes {
		nodes[id] = NewProcess(id, processes)
	}
	queues := make([][]letter, processes)
	trace := make([]clocks.Event, 0, ticks)
	sent := 0

	for range ticks {
		id := pick(processes)
		kinds := []clocks.Kind{clocks.Local}
		if processes > 1 {
			kinds = append(kinds, clocks.Send)
		}
		if len(queues[id]) > 0 {
			kinds = append(kinds, clocks.Receive)
		}
		event := clocks.Event{Process: id, Kind: kinds[pick(len(kinds))]}
		switch event.Kind {
		case clocks.Local:
			event.Stamp = nodes[id].LocalEvent()
		case clocks.Send:
			to := (id + 1 + pick(processes-1)) % processes
			message := nodes[id].Send(to)
			queues[to] = append(queues[to], letter{sent, message})
			event.MessageID, event.Stamp = sent, message.Stamp
			sent++
		case clocks.Receive:
			i := pick(len(queues[id]))
			next := queues[id][i]
			queues[id] = slices.Delete(queues[id], i, i+1)
			event.MessageID, event.Stamp = next.messageID, nodes[id].Receive(next.message)
		}
		trace = append(trace, event)
	}
	return trace
}

// less reports whether no entry of a is larger than b's, and some entry is smaller.
func less(a, b []int) bool {
	for i := range a {
		if a[i] > b[i] {
			return false
		}
	}
	return !slices.Equal(a, b)
}

func ConcurrentPairs(trace []clocks.Event) []clocks.Pair {
	var pairs []clocks.Pair
	for i, a := range trace {
		for j := i + 1; j < len(trace); j++ {
			if b := trace[j]; !less(a.Vector, b.Vector) && !less(b.Vector, a.Vector) {
				pairs = append(pairs, clocks.Pair{i, j})
			}
		}
	}
	return pairs
}

// Verify follows each event's influence forwards, through the rest of the trace.
func Verify(trace []clocks.Event) []clocks.Pair {
	var faults []clocks.Pair
	for i, a := range trace {
		reached := map[int]bool{a.Process: true}                     // processes that have heard of a
		carriers := map[int]bool{a.MessageID: a.Kind == clocks.Send} // messages that tell of a
		for j := i + 1; j < len(trace); j++ {
			b := trace[j]
			if b.Kind == clocks.Receive && carriers[b.MessageID] {
				reached[b.Process] = true
			}
			if !reached[b.Process] {
				continue
			}
			if b.Kind == clocks.Send {
				carriers[b.MessageID] = true
			}
			if a.Lamport >= b.Lamport || !less(a.Vector, b.Vector) {
				faults = append(faults, clocks.Pair{i, j})
			}
		}
	}
	return faults
}
