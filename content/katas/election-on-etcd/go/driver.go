// Package driver connects the contract to the shared frames.
package driver

import (
	"context"

	"dojo/etcd"
	"dojo/families/election"
	"dojo/remote"
)

var service = remote.Member("etcd")

func init() {
	remote.Errors["UNAVAILABLE"] = etcd.ErrUnavailable
	remote.Errors["LEASE_NOT_FOUND"] = etcd.ErrLeaseNotFound
}

// Campaign takes the learner's function of that name.
func Campaign(campaign func(context.Context, etcd.Env)) {
	election.Export(func(ctx context.Context, env etcd.Env) {
		env.Etcd = client{}
		env.Lead = election.Lead
		env.Follow = election.Follow
		campaign(ctx, env)
	})
}

type client struct{}

func (client) Grant(ctx context.Context, ttl int64) (etcd.Lease, error) {
	return remote.Await[etcd.Lease](ctx, service, "leaseGrant", ttl)
}
func (client) KeepAliveOnce(ctx context.Context, id etcd.LeaseID) (etcd.Lease, error) {
	return remote.Await[etcd.Lease](ctx, service, "leaseKeepAlive", id)
}
func (client) Revoke(ctx context.Context, id etcd.LeaseID) error {
	return remote.Do(ctx, service, "leaseRevoke", id)
}
func (client) Get(ctx context.Context, key string, opts ...etcd.Option) (etcd.Response, error) {
	return remote.Await[etcd.Response](ctx, service, "get", key, etcd.OptionsOf(opts))
}
func (client) Put(ctx context.Context, key, value string, opts ...etcd.Option) (etcd.Response, error) {
	return remote.Await[etcd.Response](ctx, service, "put", key, value, etcd.OptionsOf(opts))
}
func (client) Delete(ctx context.Context, key string) (etcd.Response, error) {
	return remote.Await[etcd.Response](ctx, service, "delete", key)
}
func (client) Txn(ctx context.Context) *etcd.Txn {
	return etcd.NewTxn(func(request etcd.TxnRequest) (etcd.TxnResponse, error) {
		return remote.Await[etcd.TxnResponse](ctx, service, "txn", request)
	})
}
func (client) Watch(ctx context.Context, key string, opts ...etcd.Option) <-chan etcd.WatchResponse {
	isLast := func(response etcd.WatchResponse) bool { return response.Canceled }
	return remote.Stream(ctx, isLast, service, "watch", key, etcd.OptionsOf(opts))
}
