// Channels as queues, a Lamport and a vector clock as separate types, and a Verify that runs a goroutine per process.

package solution

import (
	"slices"
	"sync"

	"dojo/clocks"
)

type lamportClock struct{ time int }

func (c *lamportClock) witness(time int) { c.time = max(c.time, time) }

func (c *lamportClock) tick() int {
	c.time++
	return c.time
}

type vectorClock struct {
	own     int
	entries []int
}

func newVectorClock(own, processes int) vectorClock {
	return vectorClock{own: own, entries: make([]int, processes)}
}

func (c *vectorClock) witness(entries []int) {
	for i, entry := range entries {
		c.entries[i] = max(c.entries[i], entry)
	}
}

// tick returns a copy, which later ticks leave alone.
func (c *vectorClock) tick() []int {
	c.entries[c.own]++
	return slices.Clone(c.entries)
}

type process struct {
	lamport lamportClock
	vector  vectorClock
}

func NewProcess(id, processes int) clocks.Process {
	return &process{vector: newVectorClock(id, processes)}
}

func (p *process) Clock() clocks.Stamp {
	return clocks.Stamp{Lamport: p.lamport.time, Vector: p.vector.entries}
}

func (p *process) LocalEvent() clocks.Stamp {
	return clocks.Stamp{Lamport: p.lamport.tick(), Vector: p.vector.tick()}
}

func (p *process) Send(receiver int) clocks.Message {
	return clocks.Message{From: p.vector.own, To: receiver, Stamp: p.LocalEvent()}
}

func (p *process) Receive(m clocks.Message) clocks.Stamp {
	p.lamport.witness(m.Lamport)
	p.vector.witness(m.Vector)
	return p.LocalEvent()
}

type letter struct {
	id int
	clocks.Message
}

func Simulate(processes, ticks int, random func() float64) []clocks.Event {
	pick := func(n int) int { return int(random() * float64(n)) }
	nodes := make([]clocks.Process, processes)
	inboxes := make([]chan letter, processes)
	for id := range processes {
		// An inbox has room for every message of the run, so a send never blocks.
		nodes[id], inboxes[id] = NewProcess(id, processes), make(chan letter, ticks)
	}

	trace := make([]clocks.Event, ticks)
	for tick := range trace {
		id := pick(processes)
		event := &trace[tick]
		event.Process = id
		roll := random()
		if roll < 0.4 {
			select {
			case l := <-inboxes[id]:
				event.Kind, event.MessageID, event.Stamp = clocks.Receive, l.id, nodes[id].Receive(l.Message)
				continue
			default: // Nothing is queued, so the process has a local event.
			}
		}
		if roll >= 0.65 && processes > 1 {
			m := nodes[id].Send((id + 1 + pick(processes-1)) % processes)
			inboxes[m.To] <- letter{tick, m}
			event.Kind, event.MessageID, event.Stamp = clocks.Send, tick, m.Stamp
			continue
		}
		event.Kind, event.Stamp = clocks.Local, nodes[id].LocalEvent()
	}
	return trace
}

// compare reports whether some entry of a is smaller than b's, and whether some entry is larger.
func compare(a, b []int) (smaller, larger bool) {
	for i := range a {
		smaller = smaller || a[i] < b[i]
		larger = larger || a[i] > b[i]
	}
	return smaller, larger
}

func less(a, b []int) bool {
	smaller, larger := compare(a, b)
	return smaller && !larger
}

func ConcurrentPairs(trace []clocks.Event) (pairs []clocks.Pair) {
	for i := range trace {
		for j := i + 1; j < len(trace); j++ {
			if smaller, larger := compare(trace[i].Vector, trace[j].Vector); smaller == larger {
				pairs = append(pairs, clocks.Pair{i, j})
			}
		}
	}
	return pairs
}

func Verify(trace []clocks.Event) (faults []clocks.Pair) {
	truth := rerun(trace)
	for i, a := range trace {
		for j, b := range trace {
			if less(truth[i], truth[j]) && !(a.Lamport < b.Lamport && less(a.Vector, b.Vector)) {
				faults = append(faults, clocks.Pair{i, j})
			}
		}
	}
	return faults
}

// rerun returns every event's true vector. It plays the trace for real, with a channel for each message.
func rerun(trace []clocks.Event) [][]int {
	processes := 0
	wires := map[int]chan []int{}
	for _, event := range trace {
		processes = max(processes, event.Process+1)
		if event.Kind == clocks.Send {
			wires[event.MessageID] = make(chan []int, 1) // It may never be received.
		}
	}

	truth := make([][]int, len(trace))
	var running sync.WaitGroup
	for id := range processes {
		running.Go(func() {
			clock := newVectorClock(id, processes)
			for i, event := range trace {
				if event.Process != id {
					continue
				}
				if event.Kind == clocks.Receive {
					clock.witness(<-wires[event.MessageID])
				}
				truth[i] = clock.tick()
				if event.Kind == clocks.Send {
					wires[event.MessageID] <- truth[i]
				}
			}
		})
	}
	running.Wait()
	return truth
}
