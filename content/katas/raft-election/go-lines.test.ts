// @slow
/** The line that the real judge blames for a mistake in Go. */
import { expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { sample } from '#contract/testing/depth.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'raft-election';
const timers = 'after-func.go';
const selects = 'select-loop.go';
const sleeps = 'sleeping-ticker.go';

function requestFor(of: string, edit: Edit) {
  const { source } = solutionsOf(kata, 'go').find(({ file }) => file === of)!;
  return { kata, language: 'go', source: applied([edit], source), seed: 1, schedules: 200 } as const;
}
const timeout = { timeout: 120_000 };
const flood = /too often.*nanoseconds/;

/** `blamed` is part of the line that the judge must name. */
const mistakes: [mistake: string, of: string, edit: Edit, error: RegExp, blamed: string][] = [
  ['writes to a nil map', timers, ['map[int]bool{}', 'nil'], /assignment to entry in nil map/, 'n.votes[voter] ='],
  ['stops a nil timer', timers, ['if n.timer != nil', 'if true'], /nil pointer/, 'n.timer.Stop()'],
  ['reads the end of an empty log', timers, ['len(n.Log) == 0', 'len(n.Log) < 0'], /index out of range/, 'n.Log[len'],
  ['locks its mutex twice', timers, ['n.adopt(m.GetTerm())', 'n.mu.Lock() // again'], /deadlock: Receive/, '// again'],
  ['forgets `go` before its loop', sleeps, ['go n.ticker()', 'n.ticker()'], /deadlock: Start/, 'time.Sleep(tick)'],
  ['never makes its channels', selects, ['Node{inbox, status}', 'Node{}'], /deadlock: Status.*nil chan/, '<-n.status'],
  ['takes indexes for ids', timers, ['_, peer := range', 'peer := range'], /^Send was called with/, 'Send(peer'],
  ['sends nil', timers, ['Send(peer, m)', 'Send(peer, nil)'], /Send takes a RequestVote/, 'Send(peer'],
  [
    'sends a message of its own',
    timers,
    ['Send(peer, m)', 'Send(peer, struct{ raft.Message }{m})'],
    /Send takes a/,
    'Send(peer',
  ],
  ['sleeps without a unit', sleeps, ['time.Sleep(tick)', 'time.Sleep(10)'], flood, 'time.Sleep(10)'],
  ['sets a timer without a unit', sleeps, ['time.Sleep(tick)', '<-time.After(10)'], flood, 'After(10)'],
  [
    'resets a timer without a unit',
    sleeps,
    ['time.Sleep(tick)', 't := time.NewTimer(tick)\nt.Reset(10)\n<-t.C'],
    flood,
    'Reset(10)',
  ],
  [
    'sends a negative term',
    timers,
    ['AppendEntries{Term: n.CurrentTerm', 'AppendEntries{Term: -1'],
    /AppendEntries\.Term is -1/,
    'Send(peer',
  ],
];

test.each(sample(mistakes, ['forgets `go` before its loop'], ([mistake]) => mistake))(
  'a node that %s crashes on that line, in a verdict and in a run @go',
  timeout,
  async (_mistake, of, edit, error, blamed) => {
    const request = requestFor(of, edit);
    for (const result of [await judge.grade(request), await judge.run(request)]) {
      expect(result).toMatchObject({ kind: 'crashed', error: expect.stringMatching(error) });
      expect('line' in result && request.source.split('\n')[result.line! - 1]).toContain(blamed);
    }
  },
);

/** Comments mark the lines that the verdict must name. `Status` is blocked in each, and is only a victim. */
const deadlocks: [mistake: string, of: string, edit: Edit, words: string][] = [
  [
    'sleeps with the lock held',
    sleeps,
    [
      ['time.Sleep(tick)', 'n.mu.Lock()'],
      ['n.mu.Lock() // LOCKS', 'time.Sleep(tick) // WAITS'],
    ],
    'The mutex has been locked since line LOCKS. Other goroutines wait on line WAITS (sleep).',
  ],
  [
    'locks twice in a timer',
    timers,
    [
      ['func() {', '\tn.mu.Lock()'],
      ['func() {', 'n.mu.Lock() // LOCKS', 'n.mu.Lock() // WAITS'],
    ],
    'The mutex has been locked since line LOCKS. Other goroutines wait on line WAITS (sync.Mutex.Lock).',
  ],
  [
    'forgets to unlock',
    timers,
    [
      ['n.mu.Lock()', 'defer n.mu.Unlock()', 'if m.'],
      ['n.mu.Lock() // LOCKS', 'if m.'],
    ],
    'The mutex has been locked since line LOCKS.',
  ],
  [
    'drains a timer that has fired',
    selects,
    ['s.campaign()', 'if !s.election.Stop() { <-s.election.C } // WAITS'],
    'Other goroutines wait on line WAITS (chan receive).',
  ],
];

test.each(sample(deadlocks, ['sleeps with the lock held'], ([mistake]) => mistake))(
  'a node that %s is shown where its deadlock began @go',
  timeout,
  async (_mistake, of, edit, words) => {
    const request = requestFor(of, edit);
    const lineOf = (mark: string) => request.source.split('\n').findIndex((line) => line.includes(mark)) + 1;
    expect(await judge.grade(request)).toMatchObject({
      error: expect.stringContaining(words.replace(/LOCKS|WAITS/g, (mark) => String(lineOf(mark)))),
      line: lineOf('LOCKS') || lineOf('<-n.status'),
    });
  },
);

/** Makes a node lead after 5 ms, with no call that could take the blame. */
const usurps = (how: string): Edit => [
  'return n\n}',
  `const soon = 5 * time.Millisecond
	${how}
	return n
}
func (n *Node) usurp() { n.state = raft.Leader }
func (n *Node) doze(d time.Duration) {
	time.Sleep(d)
	n.usurp()
}
func await(n *Node, due <-chan time.Time) {
	<-due
	n.usurp()
}`,
];

const culprits: [culprit: string, edit: Edit, within: string | undefined, first: string][] = [
  ['a method that a timer calls', usurps('time.AfterFunc(soon, n.usurp)'), 'usurp', ') usurp() {'],
  ['a literal that a timer calls', usurps('time.AfterFunc(soon, func() { n.usurp() })'), undefined, 'soon, func()'],
  ['a method that sleeps', usurps('go n.doze(soon)'), 'doze', ') doze(d'],
  ['a function that waits for a timer', usurps('go await(n, time.After(soon))'), 'await', 'func await('],
  ['Receive', ['n.adopt(m.GetTerm())', 'n.adopt(m.GetTerm()); n.state = raft.Leader; return'], 'Receive', ') Receive('],
];

test.each(sample(culprits, ['a method that a timer calls'], ([culprit]) => culprit))(
  'a verdict names the first line of %s, if no call broke the rule @go',
  timeout,
  async (_culprit, edit, within, first) => {
    const request = { ...requestFor(timers, edit), schedules: 20 };
    const broken = violationsOf(await judge.grade(request)).find(
      (one) => one.invariant === 'leader-stood-for-election',
    );
    expect(request.source.split('\n')[broken!.line! - 1]).toContain(first);
    expect(broken!.within).toBe(within);
  },
);

const unitless = { ...requestFor(timers, ['50 * time.Millisecond', '50']), schedules: 12 };
const timerLine = unitless.source.split('\n').findIndex((line) => line.includes('time.AfterFunc(')) + 1;

test('a run names a heartbeat timer that lacks a unit @go', timeout, async () => {
  const error = expect.stringContaining('after only 50 nanoseconds') as unknown;
  expect(await judge.run(unitless)).toMatchObject({ kind: 'crashed', error, line: timerLine });
});

test('a failed verdict remarks on a timer that lacks a unit @go @full', timeout, async () => {
  const message = expect.stringMatching(/only 50 nanoseconds.*time\.Millisecond/) as unknown;
  expect(await judge.grade(unitless)).toMatchObject({ kind: 'failed', remarks: [{ message, line: timerLine }] });
});
