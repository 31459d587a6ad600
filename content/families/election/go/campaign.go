// Package election is what the drivers of both elections share.
package election

import (
	"context"

	"dojo/remote"
)

// Export takes the learner's function, which stands for api.d.ts's class. Stopping cancels its context, and lasts until
// it has returned. Env's fields get the environment's constants.
func Export[Env any](campaign func(context.Context, Env)) {
	var env Env
	ctx, cancel := context.WithCancel(context.Background())
	over := make(chan struct{})
	remote.Synchronous("Candidate", func(given remote.Arguments) any {
		given.Into(&env)
		return nil
	})
	remote.Background("start", func() {
		campaign(ctx, env)
		close(over)
	})
	remote.Background("stop", func() {
		cancel()
		<-over
	})
}

// Lead is the environment's function of that name.
func Lead(token int64) { remote.Tell(remote.Environment, "lead", token) }

// Follow is the environment's function of that name.
func Follow() { remote.Tell(remote.Environment, "follow") }
