package solution

import "dojo/clocks"

type process struct {
	lamport int
	vector  []int
}

func NewProcess(id, processes int) clocks.Process {
	return &process{}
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
