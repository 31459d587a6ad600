// A vector type whose methods never modify it, a simulation as an endless iterator, and maps as sets.

package solution

import (
	"iter"
	"maps"
	"slices"

	"dojo/clocks"
)

// A vector never changes, so stamps, messages and processes may all share one.
type vector []int

func (v vector) next(id int) vector {
	next := slices.Clone(v)
	next[id]++
	return next
}

func (v vector) join(w vector) vector {
	joined := make(vector, len(v))
	for i := range v {
		joined[i] = max(v[i], w[i])
	}
	return joined
}

func (v vector) less(w vector) bool {
	atMost := func(a, b int) bool { return a <= b }
	return slices.EqualFunc(v, w, atMost) && !slices.Equal(v, w)
}

type process struct {
	id      int
	lamport int
	vector  vector
}

func NewProcess(id, processes int) clocks.Process {
	return &process{id: id, vector: make(vector, processes)}
}

func (p *process) Clock() clocks.Stamp {
	return clocks.Stamp{Lamport: p.lamport, Vector: p.vector}
}

func (p *process) LocalEvent() clocks.Stamp {
	p.lamport, p.vector = p.lamport+1, p.vector.next(p.id)
	return p.Clock()
}

func (p *process) Send(receiver int) clocks.Message {
	return clocks.Message{From: p.id, To: receiver, Stamp: p.LocalEvent()}
}

func (p *process) Receive(m clocks.Message) clocks.Stamp {
	p.lamport, p.vector = max(p.lamport, m.Lamport), p.vector.join(m.Vector)
	return p.LocalEvent()
}

func Simulate(processes, ticks int, random func() float64) []clocks.Event {
	var trace []clocks.Event
	for tick, event := range events(processes, random) {
		if tick == ticks {
			break
		}
		trace = append(trace, event)
	}
	return trace
}

// events yields an endless execution, tick by tick. A message's number is the tick of its send.
func events(processes int, random func() float64) iter.Seq2[int, clocks.Event] {
	return func(yield func(int, clocks.Event) bool) {
		pick := func(n int) int { return int(random() * float64(n)) }
		nodes := make([]clocks.Process, processes)
		queues := make([]map[int]clocks.Message, processes)
		for id := range processes {
			nodes[id], queues[id] = NewProcess(id, processes), map[int]clocks.Message{}
		}

		for tick := 0; ; tick++ {
			id := pick(processes)
			node, queue := nodes[id], queues[id]
			event := clocks.Event{Process: id}
			switch roll := pick(3); {
			case roll == 0 && len(queue) > 0:
				// A map has no order, so sort its keys before drawing one.
				number := slices.Sorted(maps.Keys(queue))[pick(len(queue))]
				event.Kind, event.MessageID, event.Stamp = clocks.Receive, number, node.Receive(queue[number])
				delete(queue, number)
			case roll == 1 && processes > 1:
				m := node.Send((id + 1 + pick(processes-1)) % processes)
				event.Kind, event.MessageID, event.Stamp = clocks.Send, tick, m.Stamp
				queues[m.To][tick] = m
			default:
				event.Kind, event.Stamp = clocks.Local, node.LocalEvent()
			}
			if !yield(tick, event) {
				return
			}
		}
	}
}

func ConcurrentPairs(trace []clocks.Event) []clocks.Pair {
	return slices.Collect(pairsWhere(len(trace), func(i, j int) bool {
		a, b := vector(trace[i].Vector), vector(trace[j].Vector)
		return !a.less(b) && !b.less(a)
	}))
}

func Verify(trace []clocks.Event) []clocks.Pair {
	past := pasts(trace)
	return slices.Collect(pairsWhere(len(trace), func(i, j int) bool {
		a, b := trace[i], trace[j]
		return past[j][i] && !(a.Lamport < b.Lamport && vector(a.Vector).less(b.Vector))
	}))
}

type set map[int]bool

// pasts returns a set for each event: its own index, and those of the events that happened before it.
func pasts(trace []clocks.Event) []set {
	all := make([]set, len(trace))
	known := map[int]set{}   // by process
	carried := map[int]set{} // by message
	for i, event := range trace {
		past := set{i: true}
		maps.Copy(past, known[event.Process])
		switch event.Kind {
		case clocks.Send:
			carried[event.MessageID] = past
		case clocks.Receive:
			maps.Copy(past, carried[event.MessageID])
		}
		all[i], known[event.Process] = past, past
	}
	return all
}

// pairsWhere yields every pair of indices i < j that passes the test, in order.
func pairsWhere(count int, test func(i, j int) bool) iter.Seq[clocks.Pair] {
	return func(yield func(clocks.Pair) bool) {
		for i := range count {
			for j := i + 1; j < count; j++ {
				if test(i, j) && !yield(clocks.Pair{i, j}) {
					return
				}
			}
		}
	}
}
