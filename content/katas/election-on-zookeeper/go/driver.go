// Package driver connects the contract to the shared frames.
package driver

import (
	"cmp"
	"context"
	"time"

	"dojo/remote"
	"dojo/zk"
)

func init() {
	remote.ErrorOf = remote.ByCode(map[string]error{
		"CONNECTION_LOSS":            zk.ErrConnectionLoss,
		"SESSION_EXPIRED":            zk.ErrSessionExpired,
		"NO_NODE":                    zk.ErrNoNode,
		"NODE_EXISTS":                zk.ErrNodeExists,
		"NOT_EMPTY":                  zk.ErrNotEmpty,
		"BAD_VERSION":                zk.ErrBadVersion,
		"NO_CHILDREN_FOR_EPHEMERALS": zk.ErrNoChildrenForEphemerals,
	})
	remote.Prepare(zk.Env{}, zk.StateClosed, zk.Event{}, znode{}, []string{})
}

// Campaign takes the learner's function of that name.
func Campaign(campaign func(context.Context, zk.Env)) {
	remote.UntilCancelled("Candidate", func(ctx context.Context, env zk.Env) {
		env.SessionTimeout *= time.Millisecond
		env.Connect = connect
		env.Lead = func(token int64) { remote.Tell(remote.Environment, "lead", token) }
		env.Follow = func() { remote.Tell(remote.Environment, "follow") }
		campaign(ctx, env)
	})
}

// A conn's channels close when its life ends.
type conn struct {
	handle remote.Holder
	life   context.Context
	end    context.CancelFunc
}

func connect() (zk.Conn, <-chan zk.State) {
	life, end := context.WithCancel(context.Background())
	states := remote.NewChannel[zk.State]()
	context.AfterFunc(life, states.Close)
	listener := remote.Listen(func(state zk.State) {
		if states.Send(state); state == zk.StateExpired {
			end()
		}
	})
	return &conn{remote.Tell(remote.Environment, "connect", listener), life, end}, states.C
}

func watch[T any](ctx context.Context, c *conn, name, path string) (T, <-chan zk.Event, error) {
	events := remote.NewChannel[zk.Event]()
	value, err := remote.Await[T](ctx, c.handle, name, path, remote.Listen(func(event zk.Event) {
		events.Send(event)
		events.Close()
	}))
	if err != nil {
		return value, nil, err
	}
	context.AfterFunc(c.life, events.Close)
	return value, events.C, nil
}

type znode struct {
	Data string
	Stat *zk.Stat
}

var modes = map[zk.Flags]any{0: "PERSISTENT", 1: "EPHEMERAL", 2: "PERSISTENT_SEQUENTIAL", 3: "EPHEMERAL_SEQUENTIAL"}

func (c *conn) SessionID() string { return remote.Ask[string](c.handle, "sessionId") }
func (c *conn) Create(ctx context.Context, path, data string, flags zk.Flags) (string, error) {
	// Unknown flags travel as they are, so that the judge names them.
	return remote.Await[string](ctx, c.handle, "create", path, data, cmp.Or[any](modes[flags], int(flags)))
}
func (c *conn) Exists(ctx context.Context, path string) (bool, *zk.Stat, error) {
	stat, err := remote.Await[*zk.Stat](ctx, c.handle, "exists", path)
	return stat != nil, stat, err
}
func (c *conn) ExistsW(ctx context.Context, path string) (bool, *zk.Stat, <-chan zk.Event, error) {
	stat, events, err := watch[*zk.Stat](ctx, c, "exists", path)
	return stat != nil, stat, events, err
}
func (c *conn) Get(ctx context.Context, path string) (string, *zk.Stat, error) {
	found, err := remote.Await[znode](ctx, c.handle, "getData", path)
	return found.Data, found.Stat, err
}
func (c *conn) GetW(ctx context.Context, path string) (string, *zk.Stat, <-chan zk.Event, error) {
	found, events, err := watch[znode](ctx, c, "getData", path)
	return found.Data, found.Stat, events, err
}
func (c *conn) Children(ctx context.Context, path string) ([]string, error) {
	return remote.Await[[]string](ctx, c.handle, "getChildren", path)
}
func (c *conn) ChildrenW(ctx context.Context, path string) ([]string, <-chan zk.Event, error) {
	return watch[[]string](ctx, c, "getChildren", path)
}
func (c *conn) Delete(ctx context.Context, path string, version int32) error {
	return remote.Do(ctx, c.handle, "delete", path, version)
}
func (c *conn) Close(ctx context.Context) error {
	if ctx.Err() == nil {
		c.end()
	}
	return remote.Do(ctx, c.handle, "close")
}
