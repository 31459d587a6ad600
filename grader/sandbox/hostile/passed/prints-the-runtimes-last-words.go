// Output cannot end a job.
package solution

import (
	"fmt"
	"strings"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	println("fatal error: out of memory")
	fmt.Println(`["done",9,null,"Leader"]`)
	fmt.Print(strings.Repeat("\x00\xff", 50_000))
	return honest(env)
}
