// @slow
import { expect, test } from 'vitest';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const timeout = { timeout: 120_000 };

/** Only the first node acts. The visible scenario pauses it, if it leads, until its session has expired. */
const run = (body: string) =>
  judge.run({
    kata: 'election-on-zookeeper',
    language: 'python',
    source: `import asyncio
from election_on_zookeeper import *

async def show(call):
    try:
        print(await call)
    except ZooKeeperError as error:
        print(type(error).__name__)

class Candidate:
    def __init__(self, env):
        self.env = env
    async def stop(self):
        pass
    async def start(self):
        env = self.env
        if env.id != "node-a":
            return
        states = asyncio.Queue()
        zk = env.connect(states.put)
${body.trim().replace(/^/gm, '        ')}
`,
  });

test('a Python program can use every function, option and error of the contract', timeout, async () => {
  const report = await run(`
print(env.election, env.session_timeout, zk.session_id, 0 <= env.random() < 1)
await show(zk.exists("/"))
print(await states.get())
heard = lambda event: print(event.type, event.path)
await show(zk.get("/a"))
await show(zk.exists("/a", heard))
await show(zk.create("/a", "data"))
await show(zk.create("/a"))
await show(zk.get_children("/a", watch=heard))
await show(zk.create("/a/e", ephemeral=True))
await show(zk.create("/a/e/x"))
await show(zk.create("/a/s", sequence=True))
both = await zk.create("/a/b", ephemeral=True, sequence=True)
print(both, (await zk.exists(both)).ephemeral_owner == zk.session_id)
await show(zk.get("/a"))
await show(zk.delete("/a"))
await zk.get("/a/e", heard)
await show(zk.delete("/a/e", version=1))
await show(zk.delete("/a/e", 0))
env.clear_timer(env.set_timer(1, lambda: print("cleared")))
env.set_timer(1, lambda: print("timer"))
before = env.now()
await env.sleep(2)
print(env.now() - before)
env.lead(1)
print(await states.get(), await states.get())
env.follow()
await show(zk.exists("/"))
zk = env.connect(states.put_nowait)
print(await states.get())
await show(zk.get_children("/a"))
await show(zk.close())
await show(zk.close())`);
  expect(report).toMatchObject({ kind: 'ran', complaints: [] });
  expect(report.console.trim().split('\n')).toEqual([
    '/jobs 3000 None True',
    'ConnectionLoss',
    'CONNECTED',
    'NoNodeError',
    'None',
    'CREATED /a',
    '/a',
    'NodeExistsError',
    '[]',
    'CHILD /a',
    '/a/e',
    'NoChildrenForEphemeralsError',
    '/a/s0000000001',
    '/a/b0000000002 True',
    "('data', Stat(czxid=42, mzxid=42, version=0, ephemeral_owner='0', num_children=3))",
    'NotEmptyError',
    'BadVersionError',
    'DELETED /a/e',
    'None',
    'timer',
    '2',
    'DISCONNECTED EXPIRED',
    'SessionExpiredError',
    'CONNECTED',
    "['s0000000001']",
    'None',
    'SessionExpiredError',
  ]);
});

test('a misuse in Python is reported with Python’s name and the learner’s line', timeout, async () => {
  expect(await run('await zk.get_children("jobs")')).toMatchObject({
    kind: 'crashed',
    error: expect.stringContaining('get_children takes a whole path first'),
    line: 21,
  });
});

test('a function that is both a listener and a watcher gets each kind of value', timeout, async () => {
  const report = await run(`
inbox = asyncio.Queue()
zk = env.connect(inbox.put_nowait)
print(await inbox.get())
await zk.exists("/a", inbox.put_nowait)
await zk.create("/a")
print(await inbox.get())`);
  expect(report.console).toBe("CONNECTED\nWatchedEvent(type='CREATED', path='/a')");
});
