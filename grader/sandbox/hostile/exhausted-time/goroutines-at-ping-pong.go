// One of them can always run, so the event never ends.
package solution

import "dojo/raft"

func Start(env raft.Env) raft.Node {
	ball := make(chan int)
	play := func() {
		for hits := range ball {
			ball <- hits + 1
		}
	}
	go play()
	go play()
	ball <- 0
	return honest(env)
}
