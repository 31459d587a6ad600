// @slow
/** What the contract's functions do in Go. The content test judges the solution and the mutants. */
import { describe, expect, test } from 'vitest';
import { idOf } from '#content/families/election/world/schedule.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const firstLine = 7;

/** Node A runs the body, which begins on `firstLine`. */
const campaigning = (body: string) =>
  ({
    kata: 'election-on-etcd',
    language: 'go',
    source: `package solution
import ("context"; "fmt"; "time"; "dojo/etcd")
var _, _ = fmt.Sprint, time.Now
func Campaign(ctx context.Context, env etcd.Env) {
client := env.Etcd
if _ = client; env.ID != "${idOf(0)}" { return }
${body}
}`,
  }) as const;

async function printedBy(body: string): Promise<string[]> {
  const report = await judge.run(campaigning(body));
  expect(report).toMatchObject({ kind: 'ran' });
  return (report.kind === 'ran' ? report.console : '').trim().split('\n');
}

describe('etcd in Go @go', { timeout: 120_000 }, () => {
  test('every call, option and error reaches etcd and comes back', async () => {
    const body = `lease, _ := client.Grant(ctx, 5)
      renewed, err := client.KeepAliveOnce(ctx, lease.ID)
      fmt.Println(env.Election, env.TTL, renewed == lease, lease.TTL, err)
      put, _ := client.Put(ctx, "jobs/é", "1", etcd.WithLease(lease.ID))
      found, _ := client.Get(ctx, "jobs/", etcd.WithPrefix())
      fmt.Println(found.Kvs[0] == etcd.KeyValue{"jobs/é", "1", put.Revision, put.Revision, 1, lease.ID})
      answer, _ := client.Txn(ctx).
        If(etcd.Compare(etcd.LeaseValue("jobs/é"), "=", lease.ID), etcd.Compare(etcd.Version("jobs/é"), ">", 1)).
        Else(etcd.OpPut("jobs/b", "2", etcd.WithLease(lease.ID)), etcd.OpGet("jobs/", etcd.WithPrefix()), etcd.OpDelete("jobs/é")).
        Commit()
      fmt.Println(answer.Succeeded, len(answer.Responses[1].Kvs), answer.Responses[2].Deleted)
      deleted, _ := client.Delete(ctx, "jobs/b")
      fmt.Println(deleted.Deleted, client.Revoke(ctx, lease.ID), client.Revoke(ctx, lease.ID) == etcd.ErrLeaseNotFound)`;
    expect(await printedBy(body)).toEqual(['jobs 3 true 5 <nil>', 'true', 'false 2 1', '1 <nil> true']);
  });

  test('a context ends the wait for a call, and stops the next from being sent', async () => {
    const body = `brief, cancel := context.WithTimeout(ctx, time.Millisecond)
      defer cancel()
      _, first := client.Put(brief, "jobs/sent", "")
      _, second := client.Put(brief, "jobs/unsent", "")
      time.Sleep(100 * time.Millisecond)
      found, _ := client.Get(ctx, "jobs/", etcd.WithPrefix())
      fmt.Println(first, second == first, len(found.Kvs), found.Kvs[0].Key)`;
    expect(await printedBy(body)).toEqual(['context deadline exceeded true 1 jobs/sent']);
  });

  test('a watch keeps unread events in order, and closes with its context or its error', async () => {
    const body = `first, _ := client.Get(ctx, "jobs")
      watching, cancel := context.WithTimeout(ctx, time.Second)
      defer cancel()
      watch := client.Watch(watching, "jobs", etcd.WithRev(first.Revision+1))
      for nth := range 8 { client.Put(ctx, "jobs", fmt.Sprint(nth)) }
      for response := range watch {
        for _, event := range response.Events { fmt.Print(event.Kv.Value) }
      }
      for response := range client.Watch(ctx, "jobs", etcd.WithRev(1)) { fmt.Println(response.Err() == etcd.ErrCompacted) }
      fmt.Println("closed")`;
    expect(await printedBy(body)).toEqual(['01234567', 'true', 'closed']);
  });

  test('the verdict names a misuse with Go’s name and line', async () => {
    expect(await judge.grade({ ...campaigning('client.Revoke(ctx, "")'), schedules: 5 })).toMatchObject({
      kind: 'crashed',
      error: expect.stringContaining('Revoke: the lease must be'),
      line: firstLine,
    });
  });

  test('a goroutine’s panic escapes even after Campaign has returned', async () => {
    const request = campaigning('go func() { client.Get(ctx, "jobs"); panic("late") }()');
    expect(violationsOf(await judge.grade({ ...request, schedules: 5 }))[0]).toMatchObject({
      invariant: 'handles-errors',
      message: expect.stringContaining('panic: late'),
      line: firstLine,
    });
  });
});
