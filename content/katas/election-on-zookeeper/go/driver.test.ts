// @slow
import { expect, test } from 'vitest';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const timeout = { timeout: 120_000 };

/** Only the first node acts. The visible scenario pauses it, if it leads, until its session has expired. */
const run = (body: string) =>
  judge.run({
    kata: 'election-on-zookeeper',
    language: 'go',
    source: `package solution

import (
	"context"
	"fmt"

	"dojo/zk"
)

func Campaign(ctx context.Context, env zk.Env) {
	if env.ID != "node-a" {
		return
	}
	show := fmt.Println
	conn, states := env.Connect()
	show(env.Election, env.SessionTimeout, conn.SessionID() == "")
	show(conn.Exists(ctx, "/"))
	show(<-states)
${body.trim()}
}
`,
  });

test('a Go program can use every function, flag and error of the contract @go', timeout, async () => {
  const report = await run(`
show(conn.GetW(ctx, "/a"))
exists, stat, created, err := conn.ExistsW(ctx, "/a")
show(exists, stat, err)
show(conn.Create(ctx, "/a", "data", zk.FlagPersistent))
show(len(created), <-created, (<-created).Type == zk.EventNotWatching)
show(conn.Create(ctx, "/a", "", 0))
names, changed, err := conn.ChildrenW(ctx, "/a")
show(conn.Create(ctx, "/a/e", "", zk.FlagEphemeral))
show(names, <-changed, err)
show(conn.Create(ctx, "/a/e/x", "", 0))
show(conn.Create(ctx, "/a/s", "", zk.FlagSequence))
both, _ := conn.Create(ctx, "/a/b", "", zk.FlagEphemeral|zk.FlagSequence)
exists, stat, _ = conn.Exists(ctx, both)
show(both, exists, stat.EphemeralOwner == conn.SessionID())
show(conn.Get(ctx, "/a"))
show(conn.Delete(ctx, "/a", -1))
_, deleted, _ := conn.GetW(ctx, "/a/e")
show(conn.Delete(ctx, "/a/e", 1))
show(conn.Delete(ctx, "/a/e", 0), <-deleted)
_, quiet, _ := conn.GetW(ctx, "/a")
env.Lead(1)
show(<-states, len(quiet), <-states, <-states == zk.StateClosed, <-quiet == zk.Event{})
env.Follow()
show(conn.Children(ctx, "/a"))

conn, states = env.Connect()
show(<-states == zk.StateHasSession, zk.StateConnected)
cancelled, cancel := context.WithCancel(ctx)
cancel()
show(conn.Close(cancelled))
names, quiet, err = conn.ChildrenW(ctx, "/a")
select {
case <-states:
case <-quiet:
default:
	show(names, err)
}
show(conn.Close(ctx), <-states == zk.StateClosed, <-quiet == zk.Event{})`);
  expect(report).toMatchObject({ kind: 'ran', complaints: [] });
  expect(report.console.trim().split(/\s*\n\s*/)).toEqual([
    '/jobs 3s true',
    'false <nil> zk: CONNECTION_LOSS',
    'CONNECTED',
    '{ {0 0 0  0}} <nil> zk: NO_NODE',
    'false <nil> <nil>',
    '/a <nil>',
    '1 {NODE_CREATED /a} true',
    'zk: NODE_EXISTS',
    '/a/e <nil>',
    '[] {NODE_CHILDREN_CHANGED /a} <nil>',
    'zk: NO_CHILDREN_FOR_EPHEMERALS',
    '/a/s0000000001 <nil>',
    '/a/b0000000002 true true',
    '{data {42 42 0 0 3}} <nil>',
    'zk: NOT_EMPTY',
    'zk: BAD_VERSION',
    '<nil> {NODE_DELETED /a/e}',
    'DISCONNECTED 0 EXPIRED true true',
    '[] zk: SESSION_EXPIRED',
    'true CONNECTED',
    'context canceled',
    '[s0000000001] <nil>',
    '<nil> true true',
  ]);
});

test('a misuse in Go is reported with Go’s names and the learner’s line @go', timeout, async () => {
  expect(await run('conn.Create(ctx, "/jobs", "", 4)')).toMatchObject({
    kind: 'crashed',
    error: expect.stringContaining('Create takes flags such as FlagEphemeral|FlagSequence, not "unknown flags".'),
    line: 19,
  });
});
