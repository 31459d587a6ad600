// One goroutine, whose select waits for the judge, the session and one watch. Each look finds its znode by the session's id.
package solution

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"dojo/zk"
)

func Campaign(ctx context.Context, env zk.Env) {
	for ctx.Err() == nil {
		runSession(ctx, env)
	}
}

func runSession(ctx context.Context, env zk.Env) {
	conn, states := env.Connect()
	defer func() {
		env.Follow()
		closeSession(ctx, conn)
	}()

	var watch <-chan zk.Event
	for {
		select {
		case <-ctx.Done():
			return
		case <-watch:
			watch = look(ctx, env, conn)
		case state := <-states:
			switch state {
			case zk.StateHasSession:
				watch = look(ctx, env, conn)
			case zk.StateDisconnected:
				env.Follow()
			case zk.StateExpired:
				return
			}
		}
	}
}

func closeSession(ctx context.Context, conn zk.Conn) {
	cleanup, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	// If this fails, the session expires by itself.
	conn.Close(cleanup)
}

// look joins the queue, and then leads or returns a watch on the znode just ahead.
// A call fails only with the connection or ctx, and the select hears of both.
func look(ctx context.Context, env zk.Env, conn zk.Conn) <-chan zk.Event {
	prefix := conn.SessionID() + "-"
	for {
		queue, err := children(ctx, conn, env.Election)
		if err != nil {
			return nil
		}
		slices.SortFunc(queue, func(a, b string) int { return cmp.Compare(numberOf(a), numberOf(b)) })

		switch place := slices.IndexFunc(queue, func(name string) bool { return strings.HasPrefix(name, prefix) }); place {
		case -1:
			if _, err := conn.Create(ctx, env.Election+"/"+prefix, env.ID, zk.FlagEphemeral|zk.FlagSequence); err != nil {
				return nil
			}
		case 0:
			env.Lead(numberOf(queue[place]))
			return nil
		default:
			exists, _, watch, err := conn.ExistsW(ctx, env.Election+"/"+queue[place-1])
			if exists || err != nil {
				return watch
			}
		}
	}
}

// children creates the election's znode if it is missing.
func children(ctx context.Context, conn zk.Conn, election string) ([]string, error) {
	names, err := conn.Children(ctx, election)
	if errors.Is(err, zk.ErrNoNode) {
		_, err = conn.Create(ctx, election, "", zk.FlagPersistent)
	}
	if errors.Is(err, zk.ErrNodeExists) {
		return nil, nil
	}
	return names, err
}

func numberOf(name string) int64 {
	number, _ := strconv.ParseInt(name[len(name)-10:], 10, 64)
	return number
}
