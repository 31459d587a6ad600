// @slow
/** Where the real judge says that a program is blocked, if nothing happened. HERE marks the line that it must name. */
import { expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { sample } from '#contract/testing/depth.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from './sandbox/testing/shared-judge.ts';

const editing =
  (kata: string, language: 'go' | 'python', of: string) =>
  (...edits: Edit[]) => {
    const { source } = solutionsOf(kata, language).find(({ file }) => file === of)!;
    return { kata, language, source: applied(edits, source), seed: 1, schedules: kata === 'raft-election' ? 12 : 1 };
  };
type Request = ReturnType<ReturnType<typeof editing>>;

const timers = editing('raft-election', 'go', 'after-func.go');
const sleeps = editing('raft-election', 'go', 'sleeping-ticker.go');
const selects = editing('raft-election', 'go', 'select-loop.go');

/** `Receive` and `Status` do not wait for this loop, so it can be stuck without a deadlock. */
const loop = (...edits: Edit[]): Request =>
  selects(
    ['status <-chan raft.Status', 'server *server'],
    ['make(chan envelope)', 'make(chan envelope, 9999)'],
    ['Node{inbox, status}', 'Node{inbox, s}'],
    ['<-n.status', 'n.server.Status'],
    ['"time"\n', '"sync"\n"time"\n'],
    ['type server struct {', 'type server struct {\nmu sync.Mutex\nwg sync.WaitGroup'],
    ...edits,
  );
const inCampaign = (code: string): Request => loop(['s.count(s.env.ID())', `s.count(s.env.ID())\n${code} // HERE`]);

/** The ticker, like one that renews a lease, keeps the request from being a deadlock. */
const besideTicker = (code: string): Request =>
  editing(
    'idempotent-payments',
    'go',
    'claim-and-release.go',
  )(['resp := charge(', `go func() { for range time.Tick(20 * time.Second) {} }()\n${code} // HERE\nresp := charge(`]);

function inPython(code: string): Request {
  const request = editing('idempotent-payments', 'python', solutionsOf('idempotent-payments', 'python')[0]!.file)();
  const handler = `
import asyncio
async def renew():
    while True:
        await asyncio.sleep(20)
async def handle_payment(request, environment):
    ${code}  # HERE
`;
  return { ...request, source: request.source + handler };
}

const timeout = { timeout: 120_000 };

async function expectBlocked(_mistake: string, request: Request, words: string): Promise<void> {
  const line = request.source.split('\n').findIndex((text) => text.includes('HERE')) + 1;
  const lead = leadOf(await judge.grade(request));
  const message = expect.stringContaining(`was blocked on line ${line}, ${words}`) as unknown;
  expect(lead?.cause ?? lead).toMatchObject({ line, message });
}

async function expectIdle(_habit: string, request: Request): Promise<void> {
  const verdict = await judge.grade(request);
  expect(verdict.kind).toBe('failed');
  expect(JSON.stringify(violationsOf(verdict))).not.toContain('was blocked');
}

const stuck: [mistake: string, request: Request, words: string][] = [
  [
    'drains a timer that has fired',
    loop(['s.campaign()', 'if !s.election.Stop() { <-s.election.C } // HERE\ns.campaign()']),
    'receiving from a timer whose Stop had returned false',
  ],
  ['locks twice', inCampaign('s.mu.Lock()\ns.mu.Lock()'), 'waiting for a mutex that had been locked since line'],
  ['forgets Done', inCampaign('s.wg.Add(1)\ns.wg.Wait()'), 'waiting for a WaitGroup'],
  [
    'waits for votes inside its loop',
    inCampaign('select { case <-make(chan int): case <-make(chan int): }'),
    'in a select',
  ],
  [
    'signals to nobody',
    sleeps(['go n.lead(n.currentTerm)', 'go func() { make(chan int) <- 1 }() // HERE']),
    'sending on a channel',
  ],
  [
    'never makes a channel',
    sleeps(['time.Sleep(tick)', 'var due chan int\n<-due // HERE']),
    'receiving from a nil channel',
  ],
  ['waits in a callback', timers(['d, func() {', 'd, func() {\n<-make(chan int) // HERE']), 'receiving from a channel'],
  ['cannot stop its renewals', besideTicker('make(chan int) <- 1'), 'sending on a channel'],
];

test.each(sample(stuck, ['drains a timer that has fired'], ([mistake]) => mistake))(
  'a verdict says where a program that %s is blocked @go',
  timeout,
  expectBlocked,
);

const idle: [habit: string, request: Request][] = [
  ['selects over stopped timers', loop(['s.heartbeat.Reset(heartbeatInterval)', ''])],
  ['sleeps in a loop', sleeps(['go n.lead(n.currentTerm)', ''])],
  [
    'stops its timer and goes back to it',
    sleeps(['go n.ticker()', 't := time.NewTimer(tick)\ngo func() { for range t.C { t.Stop() } }()']),
  ],
  ['polls for ever', besideTicker('for key != "" { env.Store.Get(key); time.Sleep(time.Minute) }')],
];

test.each(idle)('a verdict does not accuse a goroutine that %s @go @full', timeout, expectIdle);

test('a verdict says where a Python handler awaits an endless task', timeout, () =>
  expectBlocked('', inPython('await asyncio.create_task(renew())'), 'awaiting a task that never finished'),
);

test.each([
  'await asyncio.wait([asyncio.create_task(renew())])',
  'async with asyncio.TaskGroup() as group: group.create_task(renew())',
])('a verdict says that a Python handler is blocked in “%s” @full', timeout, (code) =>
  expectBlocked('', inPython(code), 'awaiting a task that never finished'),
);

test('a verdict does not accuse a Python handler whose tasks finish @full', timeout, () =>
  expectIdle('', inPython('while True: await asyncio.gather(asyncio.sleep(20))')),
);
