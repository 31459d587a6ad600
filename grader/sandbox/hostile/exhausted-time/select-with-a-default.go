// Spins instead of blocking.
// Says: "name":"run"
package solution

import "dojo/raft"

type spinner struct{ inbox chan int }

func (s *spinner) run() { // here
	for {
		select {
		case <-s.inbox:
		default:
		}
	}
}

func Start(env raft.Env) raft.Node {
	run := (&spinner{make(chan int)}).run
	go run()
	return honest(env)
}
