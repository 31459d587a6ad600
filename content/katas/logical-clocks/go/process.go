package driver

import (
	"dojo/clocks"
	"dojo/wire"
)

// A keptValue is a stamp or a message that has passed between the judge and the program. Its vector is still the
// learner's own slice.
type keptValue struct {
	clocks.Message
	isMessage bool
}

var (
	processes  []clocks.Process
	keptValues []keptValue
)

func create(id, count int) report {
	wire.Doing("NewProcess")
	p := newProcess(id, count)
	if p == nil {
		panic("NewProcess returned nil instead of a process")
	}
	processes = append(processes, p)
	clock := clockOf(p)
	return func() {
		putStamp(clock)
		wire.PutList(0) // The compiler has checked that no method is missing.
	}
}

func localEvent(p clocks.Process) report {
	wire.Doing("LocalEvent")
	return stamped(p, keptValue{Message: clocks.Message{Stamp: p.LocalEvent()}})
}

func send(p clocks.Process, receiver int) report {
	wire.Doing("Send")
	return stamped(p, keptValue{Message: p.Send(receiver), isMessage: true})
}

func receive(p clocks.Process, m clocks.Message) report {
	keptValues = append(keptValues, keptValue{Message: m, isMessage: true})
	wire.Doing("Receive")
	return stamped(p, keptValue{Message: clocks.Message{Stamp: p.Receive(m)}})
}

func stamped(p clocks.Process, result keptValue) report {
	keptValues = append(keptValues, result)
	clock := clockOf(p)
	return func() {
		putStamp(clock)
		result.put()
	}
}

func clockOf(p clocks.Process) clocks.Stamp {
	wire.Doing("Clock")
	return p.Clock()
}

func readStamp() clocks.Stamp { return clocks.Stamp{Lamport: wire.ReadInt(), Vector: wire.ReadInts()} }

func readMessage() clocks.Message {
	wire.ReadList()
	return clocks.Message{Stamp: readStamp(), From: wire.ReadInt(), To: wire.ReadInt()}
}

func putStamp(s clocks.Stamp) {
	wire.PutList(2)
	wire.PutInt(s.Lamport)
	wire.PutInts(s.Vector)
}

func (k keptValue) put() {
	if !k.isMessage {
		putStamp(k.Stamp)
		return
	}
	wire.PutList(4)
	wire.PutInt(k.Lamport)
	wire.PutInts(k.Vector)
	wire.PutInt(k.From)
	wire.PutInt(k.To)
}

func putKeptValues() {
	wire.PutList(len(keptValues))
	for _, k := range keptValues {
		k.put()
	}
}
