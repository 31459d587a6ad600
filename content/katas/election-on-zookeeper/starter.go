package solution

import (
	"context"
	"strconv"

	"dojo/zk"
)

// Campaign runs at the first start and after every crash. The judge stops the
// node by cancelling ctx.
func Campaign(ctx context.Context, env zk.Env) {
	runSession(ctx, env)
}

// runSession opens a new session. Calls fail until it is connected.
func runSession(ctx context.Context, env zk.Env) {
	conn, states := env.Connect()
	var watch <-chan zk.Event // a nil channel is never ready
	for {
		select {
		case <-ctx.Done():
			return
		case <-watch:
			watch = look(ctx, env, conn)
		case state := <-states:
			switch state {
			case zk.StateHasSession: // a new session, or the same one again
			case zk.StateDisconnected: // the client reconnects by itself
			case zk.StateExpired: // this client is finished
				return
			}
		}
	}
}

// look looks at the queue: join it, lead or wait. It returns the watch to wait
// for, or nil. Any call can fail.
func look(ctx context.Context, env zk.Env, conn zk.Conn) <-chan zk.Event {
	return nil
}

// numberOf returns the number that ZooKeeper appended to a sequential znode's
// name.
func numberOf(nameOrPath string) int64 {
	number, _ := strconv.ParseInt(nameOrPath[len(nameOrPath)-10:], 10, 64)
	return number
}
