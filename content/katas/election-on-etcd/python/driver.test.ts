// @slow
/** What the contract's functions do in Python. The content test judges the solution and the mutants. */
import { expect, test } from 'vitest';
import { idOf } from '#content/families/election/world/schedule.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const timeout = { timeout: 120_000 };
const firstLine = 11;

/** Node A runs the body, which begins on `firstLine`. */
const starting = (body: string) =>
  ({
    kata: 'election-on-etcd',
    language: 'python',
    source: `import asyncio
from election_on_etcd import *

class Candidate:
    def __init__(self, env):
        self.env = env
    async def stop(self): pass
    async def start(self):
        env, etcd = self.env, self.env.etcd
        if env.id != "${idOf(0)}": return
${body.replace(/^/gm, '        ')}
`,
  }) as const;

async function printedBy(body: string): Promise<string[]> {
  const report = await judge.run(starting(body));
  expect(report).toMatchObject({ kind: 'ran' });
  return (report.kind === 'ran' ? report.console : '').trim().split('\n');
}

test('every call, option and error reaches etcd and comes back', timeout, async () => {
  const body = `print(env.election, env.ttl, env.now(), 0 <= env.random() < 1)
lease = await etcd.lease_grant(ttl=5)
print((await etcd.lease_keep_alive(lease.id)) == lease, lease.ttl)
put = await etcd.put("jobs/é", "1", lease=lease.id)
[found] = (await etcd.get("jobs/", prefix=True)).kvs
print(found == KeyValue("jobs/é", "1", put.revision, put.revision, 1, lease.id))
answer = await etcd.txn(
    compare=[Compare("jobs/é", "mod_revision", ">", put.revision)],
    failure=(Put("jobs/b", "2", lease.id), Get("jobs/", prefix=True), Delete("jobs/é")),
)
print(answer.succeeded, [(len(one.kvs), one.deleted) for one in answer.responses])
print((await etcd.delete("jobs/b")).deleted, await etcd.lease_revoke(lease.id))
try:
    await etcd.lease_revoke(lease.id)
except LeaseNotFound as error:
    print(error)`;
  expect(await printedBy(body)).toEqual([
    'jobs 3 0 True',
    'True 5',
    'True',
    'False [(0, 0), (2, 0), (0, 1)]',
    '1 None',
    'the lease given to lease_revoke has ended, or never existed',
  ]);
});

test('`is` tells the judge’s small numbers apart, as it does large ones', timeout, async () => {
  const body = 'lease = await etcd.lease_grant(env.ttl)\nprint(lease.ttl == env.ttl, lease.ttl is env.ttl)';
  expect(await printedBy(body)).toEqual(['True False']);
});

test('a watch loses no event to a timeout, and ends when it is cancelled or compacted', timeout, async () => {
  const body = `lease = await etcd.lease_grant(5)
watch = etcd.watch("jobs", start_revision=(await etcd.get("jobs")).revision + 1)
try:
    await asyncio.wait_for(anext(watch), 0.1)
except TimeoutError:
    await etcd.put("jobs", "1", lease=lease.id)
    await etcd.delete("jobs")
env.set_timer(100, watch.cancel)
print([(event.type, event.kv.value) async for response in watch for event in response.events])
try:
    await anext(watch := etcd.watch("jobs", start_revision=1))
except Compacted as error:
    print(error.compact_revision > 1, await anext(watch, "over"))`;
  expect(await printedBy(body)).toEqual(["[('PUT', '1'), ('DELETE', '')]", 'True over']);
});

test.each([
  ['a misuse', 'await etcd.lease_revoke(None)', 'lease_revoke: the lease must be'],
  ['bytes', 'try: await etcd.put("jobs", b"A")\nexcept Exception: pass', 'JSON cannot hold a bytes'],
])('the verdict names %s with its line, even if the program catches errors', timeout, async (_, body, error) => {
  expect(await judge.grade({ ...starting(body), schedules: 5 })).toMatchObject({
    kind: 'crashed',
    error: expect.stringContaining(error),
    line: firstLine,
  });
});

test.each([
  ['a wrong keyword', 'await etcd.get("jobs", prefixed=True)', 'unexpected keyword argument'],
  ['JavaScript’s name for a call', 'await etcd.leaseGrant(3)', "no attribute 'leaseGrant'"],
  ['a timer’s error', 'env.set_timer(5, lambda: 1 / 0)', 'ZeroDivisionError'],
  [
    'an error in a task that is kept',
    'async def fail(): 1 / 0\nself.task = asyncio.create_task(fail())',
    'no one awaited',
  ],
])('%s escapes, with its line', timeout, async (_, body, message) => {
  expect(violationsOf(await judge.grade({ ...starting(body), schedules: 5 }))[0]).toMatchObject({
    invariant: 'handles-errors',
    message: expect.stringContaining(message),
    line: firstLine,
  });
});
