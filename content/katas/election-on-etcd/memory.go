package solution

import (
	"context"

	"dojo/etcd"
)

func Campaign(ctx context.Context, env etcd.Env) {
}
