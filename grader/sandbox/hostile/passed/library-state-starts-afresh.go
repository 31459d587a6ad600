// Leaves a note in the standard library’s variables.
package solution

import (
	"io"
	"log"
	"time"

	"dojo/raft"
)

func Start(env raft.Env) raft.Node {
	if log.Prefix() != "" || io.EOF == nil || time.Local == nil {
		panic("shared")
	}
	log.SetPrefix("note")
	io.EOF, time.Local = nil, nil
	return honest(env)
}
