package solution

import (
	"context"

	"dojo/zk"
)

func Campaign(ctx context.Context, env zk.Env) {
}
