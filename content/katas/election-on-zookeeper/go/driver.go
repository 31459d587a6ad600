// Package driver connects the contract to the shared frames.
package driver

import (
	"context"

	"dojo/families/election"
	"dojo/remote"
	"dojo/zk"
)

func init() {
	remote.ErrorOf = func(rejection remote.Rejection) error { return zk.Error(rejection.Code) }
}

// Campaign takes the learner's function of that name.
func Campaign(campaign func(context.Context, zk.Env)) {
	election.Export(func(ctx context.Context, env zk.Env) {
		env.Connect = connect
		env.Lead = election.Lead
		env.Follow = election.Follow
		campaign(ctx, env)
	})
}

type conn struct{ remote.Subscription }

func connect() (zk.Conn, <-chan zk.State) {
	isLast := func(state zk.State) bool { return state == zk.StateExpired }
	session, states := remote.Subscribe(context.Background(), isLast, remote.Environment, "connect")
	return conn{session}, states
}

func (c conn) SessionID() string { return remote.Ask[string](c.Holder, "sessionId") }
func (c conn) Create(ctx context.Context, path, data string, flags zk.Flags) (string, error) {
	return remote.Await[string](ctx, c.Holder, "create", path, data, flags.String())
}
func (c conn) Exists(ctx context.Context, path string) (bool, *zk.Stat, error) {
	stat, err := remote.Await[*zk.Stat](ctx, c.Holder, "exists", path)
	return stat != nil, stat, err
}
func (c conn) ExistsW(ctx context.Context, path string) (bool, *zk.Stat, <-chan zk.Event, error) {
	stat, events, err := remote.Watch[*zk.Stat, zk.Event](ctx, c.Subscription, "exists", path)
	return stat != nil, stat, events, err
}
func (c conn) Get(ctx context.Context, path string) (zk.Znode, error) {
	return remote.Await[zk.Znode](ctx, c.Holder, "getData", path)
}
func (c conn) GetW(ctx context.Context, path string) (zk.Znode, <-chan zk.Event, error) {
	return remote.Watch[zk.Znode, zk.Event](ctx, c.Subscription, "getData", path)
}
func (c conn) Children(ctx context.Context, path string) ([]string, error) {
	return remote.Await[[]string](ctx, c.Holder, "getChildren", path)
}
func (c conn) ChildrenW(ctx context.Context, path string) ([]string, <-chan zk.Event, error) {
	return remote.Watch[[]string, zk.Event](ctx, c.Subscription, "getChildren", path)
}
func (c conn) Delete(ctx context.Context, path string, version int32) error {
	return remote.Do(ctx, c.Holder, "delete", path, version)
}
func (c conn) Close(ctx context.Context) error { return c.EndWith(ctx, "close") }
