// Overflows its stack.
// Says: stack overflow
package solution

import "dojo/raft"

func ping(n int) int { return pong(n+1) + pong(n) } // here

func pong(n int) int { return ping(n+1) + ping(n) }

func Start(env raft.Env) raft.Node {
	ping(0)
	return honest(env)
}
