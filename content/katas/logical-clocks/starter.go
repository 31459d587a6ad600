package solution

import (
	"slices"

	"dojo/clocks"
)

type process struct {
	id      int
	lamport int
	vector  []int
}

func NewProcess(id, processes int) clocks.Process {
	return &process{id: id, vector: make([]int, processes)}
}

func (p *process) Clock() clocks.Stamp {
	return clocks.Stamp{Lamport: p.lamport, Vector: p.vector}
}

func (p *process) LocalEvent() clocks.Stamp {
	panic("LocalEvent is not written yet")
}

func (p *process) Send(receiver int) clocks.Message {
	panic("Send is not written yet")
}

func (p *process) Receive(m clocks.Message) clocks.Stamp {
	panic("Receive is not written yet")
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
	queues := make([][]letter, processes) // by receiver
	var trace []clocks.Event

	for tick := 0; tick < ticks; tick++ {
		id := pick(processes)
		kinds := []clocks.Kind{clocks.Local}
		if processes > 1 {
			kinds = append(kinds, clocks.Send)
		}
		if len(queues[id]) > 0 {
			kinds = append(kinds, clocks.Receive)
		}
		event := clocks.Event{Process: id, Kind: kinds[pick(len(kinds))]}
		// Replace each panic: have nodes[id] act, and fill in the event.
		switch event.Kind {
		case clocks.Local:
			panic("Simulate is not written yet")
		case clocks.Send:
			panic("Simulate is not written yet")
		case clocks.Receive:
			panic("Simulate is not written yet")
		}
		trace = append(trace, event)
	}
	return trace
}

func ConcurrentPairs(trace []clocks.Event) []clocks.Pair {
	return pairsWhere(len(trace), func(i, j int) bool {
		panic("ConcurrentPairs is not written yet")
	})
}

func Verify(trace []clocks.Event) []clocks.Pair {
	// First work out which events happened before which.
	return pairsWhere(len(trace), func(a, b int) bool {
		panic("Verify is not written yet")
	})
}

// remove returns the letter at index i of a queue, and the rest of the queue.
func remove(queue []letter, i int) (letter, []letter) {
	removed := queue[i]
	return removed, slices.Delete(queue, i, i+1)
}

// pairsWhere returns every pair of indices i < j that passes the test, sorted.
func pairsWhere(count int, test func(i, j int) bool) []clocks.Pair {
	var pairs []clocks.Pair
	for i := range count {
		for j := i + 1; j < count; j++ {
			if test(i, j) {
				pairs = append(pairs, clocks.Pair{i, j})
			}
		}
	}
	return pairs
}
