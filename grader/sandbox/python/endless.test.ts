// @slow
import { afterAll, expect, test } from 'vitest';
import { sample } from '#contract/testing/depth.ts';
import { hastyJudge } from '../testing/hasty-judge.ts';

/** The search gets enough time to pass through a busy program on any machine. */
const judge = hastyJudge(600, { limits: { cpuMs: 60_000 } });
afterAll(() => judge.close());

/** A Raft node. The body of `start` begins at line 6. */
const node = (start: string, rest = ''): string => `class Node:
    def __init__(self, environment):
        self.id, self.state, self.current_term, self.voted_for, self.log = environment.id, "follower", 0, None, []
    def receive(self, sender, message): pass
    def start(self):
        ${start}
${rest}`;

const swallowing = `def step(n):
    return sum(1 for _ in range(n))
def forever():
    while True:
        try:
            step(500)
        except BaseException:
            pass`;

const cases = [
  ['the loop, not its caller or its helper', node('forever()', swallowing), 'forever', 9],
  ['the caller of a built-in that never returns', node('sum(itertools.count())', 'import itertools'), 'start', 5],
  ['the line of a loop outside any function', node('pass', 'while True: pass'), '', 7],
] as const;

// Each takes seconds of CPU time.
test.each(sample(cases, ['the loop, not its caller or its helper'], ([title]) => title))(
  'after a timeout, the verdict names %s',
  { timeout: 180_000 },
  async (_, source, name, line) => {
    const verdict = await judge.gradeEndless({ kata: 'raft-election', language: 'python', source, seed: 1 });
    expect(verdict).toMatchObject({ kind: 'exhausted', resource: 'time', endless: { name, line, schedule: 1 } });
    const next = await judge.run({ kata: 'raft-election', language: 'python', source: node('pass') });
    expect(next).toMatchObject({ kind: 'ran' });
  },
);

const busyThenEndless = `import asyncio
def audit():
    for _ in range(100_000): pass
async def tick(environment):
    for _ in range(500):
        audit()
        await environment.sleep(1)
def forever():
    while True: pass
async def handle_payment(request, environment):
    await asyncio.create_task(tick(environment))
    forever()`;

test.each(sample(['payments-on-redis', 'idempotent-payments'], ['payments-on-redis'], String))(
  'after a timeout in %s, the verdict does not blame a function that was only busy',
  { timeout: 180_000 },
  async (kata) => {
    const source = `${busyThenEndless}\nschema = ""\nfailure_modes = []`;
    const verdict = await judge.gradeEndless({ kata, language: 'python', source, seed: 1 });
    expect(verdict).toMatchObject({ kind: 'exhausted', resource: 'time', endless: { name: 'forever', line: 8 } });
  },
);
