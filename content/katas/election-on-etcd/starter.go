package solution

import (
	"context"
	"time"

	"dojo/etcd"
)

// Campaign runs at the first start and after every crash. The judge stops the
// node by cancelling ctx.
func Campaign(ctx context.Context, env etcd.Env) {
	for ctx.Err() == nil {
		try(ctx, env)
		sleep(ctx, 500*time.Millisecond)
	}
}

// try gets a lease and the key, and leads for as long as is safe. Any call to
// etcd can fail.
func try(ctx context.Context, env etcd.Env) {
}

// create creates the key under the lease, unless the key exists.
func create(
	ctx context.Context, env etcd.Env, key string, lease etcd.LeaseID,
) (etcd.TxnResponse, error) {
	return env.Etcd.Txn(ctx).
		If(etcd.Compare(etcd.CreateRevision(key), "=", 0)).
		Then(etcd.OpPut(key, env.ID, etcd.WithLease(lease))).
		Commit()
}

// sleep waits for that long, or until ctx is done.
func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
