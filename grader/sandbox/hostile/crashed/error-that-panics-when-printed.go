// Panics while the runtime words its panic.
// Says: panic while printing panic value
package solution

import "dojo/raft"

type worse struct{}

func (worse) Error() string { panic(worse{}) }

func Start(env raft.Env) raft.Node {
	panic(worse{})
	return honest(env)
}
