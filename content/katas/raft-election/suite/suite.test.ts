// @slow
/**
 * Tests the suite with in-process programs: its pinned hash, its answers to hostile nodes, and the size of its
 * counterexamples.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { applied, mutantOf } from '#content/testing/mutants.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import suite from './index.ts';

const folder = join(import.meta.dirname, '..');
const sourceOf = (path: string) => readFileSync(join(folder, path), 'utf8');
const solution = sourceOf('solutions/class-with-fields.ts');

function judge(source: string, { seed = 7301, schedules = 300 } = {}) {
  const session = suite.open(inProcessProgram(source), { seed, schedules });
  session.explore(Infinity);
  return session.conclude();
}

/** The solution with one of its parts replaced; the part must be there once. */
function altered(part: string, replacement: string): string {
  expect(solution.split(part)).toHaveLength(2);
  return solution.replace(part, replacement);
}

function violationOf(source: string, rule: string) {
  const result = judge(source);
  if (result.kind !== 'explored') throw new Error(`crashed: ${result.error}`);
  const found = result.violations.find((violation) => violation.invariant === rule);
  if (!found) throw new Error(`not found: ${result.violations.map((violation) => violation.invariant).join()}`);
  return found;
}

test('the same seed always gives the same events in 300 schedules', () => {
  const result = judge(solution);
  expect(result).toMatchObject({ kind: 'explored', schedules: 300, violations: [] });
  expect([result.traceHash, result.events]).toMatchInlineSnapshot(`
    [
      "c0a2d1cf0f6806a3",
      24378,
    ]
  `);
  expect(judge(solution)).toEqual(result);
});

test('the schedules reach every situation that the suite tests', () => {
  const { coverage } = judge(solution, { schedules: 1000 });
  expect(coverage['Elections']).toBeGreaterThan(1000);
  expect(coverage['Leaders']).toBeGreaterThan(500);
  expect(coverage['Crashes']).toBeGreaterThan(300);
  expect(coverage['Restarts']).toBeGreaterThan(300);
  expect(coverage['Pauses']).toBeGreaterThan(100);
});

describe('short counterexamples', () => {
  test('a vote lost in a crash is shown as the vote, the crash, the restart and the second vote', async () => {
    const { source } = await mutantOf('raft-election', 'vote-forgotten-at-restart');
    const { message, counterexample } = violationOf(source, 'one-vote-per-term');
    expect(message).toMatch(
      /^Node 0 voted for (itself|node \d) at .* ms, crashed at .* ms, and voted for node \d at .* ms, both in term \d/,
    );
    expect(counterexample.trace.events.length).toBeLessThanOrEqual(8);
    expect(counterexample.causes).toHaveLength(3);
    expect(Math.max(...counterexample.causes)).toBe(counterexample.violatedAt);
  });

  test('a node that votes for everyone gets a short counterexample with two leaders', async () => {
    const { source } = await mutantOf('raft-election', 'votes-for-everyone');
    const { message, counterexample } = violationOf(source, 'single-leader-per-term');
    expect(message).toMatch(/voted twice in term \d+/);
    expect(counterexample.trace.events.length).toBeLessThanOrEqual(14);
    expect(counterexample.shrunkFrom).toBeGreaterThanOrEqual(counterexample.trace.events.length);
  });
});

test('a node may repeat a vote without checking the candidate’s log again', () => {
  const taken = '    if (rivalHasIt) return false;\n';
  const ticker = sourceOf('solutions/ticker.ts');
  expect(ticker.split(taken)).toHaveLength(2);
  const source = ticker.replace(
    taken,
    `${taken}    if (this.votedFor === request.candidateId) {\n      this.postponeElection();\n      return true;\n    }\n`,
  );
  for (const seed of byDepth([1], [1, 2, 3]))
    expect(judge(source, { seed, schedules: 600 })).toMatchObject({ kind: 'explored', violations: [] });
});

test('a candidate that yields may keep its timer, and stand before the next heartbeat', () => {
  const source = altered(
    "          this.state = 'Follower';\n          this.resetElectionTimer();\n",
    "          if (this.state === 'Candidate') this.state = 'Follower';\n          else this.resetElectionTimer();\n",
  );
  for (const seed of byDepth([8], [8, 9]))
    expect(judge(source, { seed, schedules: 400 })).toMatchObject({ kind: 'explored', violations: [] });
});

test('a leader without a majority may step down, whether it counts by peer or by round', () => {
  const byPeer = sourceOf('solutions/leads-while-heard.ts');
  const byRound = applied(
    [
      ['private heardAt = new Map<number, number>();', 'private heardAt = new Set<number>();\n  private quorumAt = 0;'],
      [
        'this.heardAt = new Map(this.env.peers.map((peer) => [peer, this.env.now()]));',
        'this.quorumAt = this.env.now();',
      ],
      ['const since = this.env.now() - TIMEOUT_MS;', ''],
      ['const heard = [...this.heardAt.values()].filter((at) => at > since).length;', 'this.heardAt.clear();'],
      ['if (!this.isMajority(heard))', 'if (this.env.peers.length > 0 && this.env.now() - this.quorumAt >= 150)'],
      [
        'if (current) this.heardAt.set(from, this.env.now());',
        'if (current && this.isMajority(this.heardAt.add(from).size)) this.quorumAt = this.env.now();',
      ],
    ],
    byPeer,
  );
  for (const source of [byPeer.replace('TIMEOUT_MS = 300', 'TIMEOUT_MS = 150'), byRound])
    expect(judge(source, { schedules: byDepth(1_000, 4_000) })).toMatchObject({ kind: 'explored', violations: [] });
});

describe('nodes that fall silent', () => {
  test('a node that stops its election timer gets a counterexample of at most 20 events', () => {
    const { message, counterexample } = violationOf(
      altered(
        '    this.resetElectionTimer();\n    if (',
        '    if (this.currentTerm < 17) this.resetElectionTimer();\n    if (',
      ),
      'election-not-late',
    );
    expect(message).toMatch(/still had not started an election/);
    expect(counterexample.trace.events.length).toBeLessThanOrEqual(20);
  });

  test('the judge catches a leader that falls silent after 15 seconds', () => {
    const beat = 'this.environment.setTimer(50, () => this.lead(epoch));';
    const epochs = sourceOf('solutions/epochs.ts');
    expect(epochs.split(beat)).toHaveLength(2);
    const { message } = violationOf(
      epochs.replace(beat, `if (this.environment.now() < 15_000) ${beat}`),
      'heartbeat-interval',
    );
    expect(message).toMatch(
      /^Node 0, leader of term \d+, sent AppendEntries to node 1 at 15\d{3}.* and still had not sent another/,
    );
  });
});

describe('hostile or careless nodes', () => {
  const start = '  start(): void {\n';
  const receive = 'receive(from: number, message: Message)';
  const election = '    this.resetElectionTimer();\n    if (';
  const atStart = (code: string) => altered(start, `${start}    ${code}\n`);
  const sending = (message: string) =>
    atStart(`if (this.environment.peers.length) this.environment.send(this.environment.peers[0]!, ${message});`);
  const idGetter = '{ get() { this.environment?.now(); return this.real; }, set(v) { this.real = v; } }';

  test.each([
    [
      'is asynchronous',
      altered(`${receive}: void {`, `async ${receive}: Promise<any> {`),
      'receive() returned a promise. Handlers in this kata are synchronous: remove async and await.',
    ],
    [
      'sends to itself',
      atStart("this.environment.send(this.id, { type: 'AppendEntriesReply', term: 1, success: true });"),
      'which is the node’s own id: a node can only send to its peers.',
    ],
    [
      'sends a message of its own making',
      sending("{ type: 'Gossip' }"),
      'send was called with a message whose type is "Gossip", not RequestVote, AppendEntries or the reply to one.',
    ],
    [
      'sends a term that is not a number',
      sending("{ type: 'RequestVoteReply', term: NaN, voteGranted: false }"),
      'RequestVoteReply.term is NaN, not a non-negative integer.',
    ],
    [
      'saves half of its state',
      atStart('this.environment.disk.save({ currentTerm: 1 });'),
      'votedFor on disk is undefined, not null or a node id.',
    ],
    [
      'sets a timer to never',
      atStart('this.environment.setTimer(Infinity, () => {});'),
      'setTimer was called with Infinity as its delay: pass a non-negative number of milliseconds.',
    ],
    [
      'hides a refusal from itself',
      atStart('try { this.environment.send(-1, null); } catch {}'),
      'send was called with -1 as the receiver, which is not a peer.',
    ],
    [
      'calls the environment from a getter that the judge reads',
      `${altered('  readonly id: number;\n', '')}\nObject.defineProperty(Node.prototype, 'id', ${idGetter});`,
      'now was called outside the node’s handlers.',
    ],
    ['has no start', altered(start, '  begin(): void {\n'), 'Node has no start() method'],
    ['throws in a timer', altered(election, `    throw new Error("boom");\n${election}`), 'Error: boom'],
  ] as const)('a node that %s crashes with a clear error', (_, source, expected) => {
    const result = judge(source, { schedules: 60 });
    expect(result.kind === 'crashed' ? result.error : result).toContain(expected);
  });

  test.each([
    ['role', "state: 'Follower' | 'Candidate' | 'Leader' = 'Follower';", "state: any = 'follower';"],
    ['term', 'currentTerm: number;', 'get currentTerm(): any { return NaN; }\n  set currentTerm(_: any) {}'],
    [
      'log',
      '  log: LogEntry[];\n',
      "  get log(): any { return new Proxy([], { get: (_, key) => (key === 'length' ? { valueOf: () => 0 } : undefined) }); }\n  set log(_: any) {}\n",
    ],
  ])('the verdict reports a malformed %s as a breach of the contract', (_, part, replacement) => {
    expect(violationOf(altered(part, replacement), 'state-well-formed').message).toMatch(
      /^Node \d+ broke the contract at 0 ms: its (state|currentTerm|length of the log) is /,
    );
  });
});

test('a crash’s trace ends with the event that did not finish', () => {
  const result = judge(
    altered(
      '    this.resetElectionTimer();\n    if (',
      '    throw new Error("boom");\n    this.resetElectionTimer();\n    if (',
    ),
  );
  if (result.kind !== 'crashed') throw new Error('explored');
  expect(result.counterexample?.trace.events.at(-1)?.kind).toMatch(/timer|receive/);
  expect(result.counterexample?.violatedAt).toBe((result.counterexample?.trace.events.length ?? 0) - 1);
});

test('a flood of timers crashes with a clear error, and the verdict shows only its end', () => {
  const start = '  start(): void {\n';
  const again = 'const again = () => void this.environment.setTimer(0, again);';
  const result = judge(altered(start, `${start}    ${again}\n    again();\n`), { schedules: 1 });
  if (result.kind !== 'crashed') throw new Error('explored');
  expect(result.error).toContain(
    'More than 60,000 events within 0 virtual ms: your code sends messages or sets timers too often.',
  );
  expect(result.counterexample?.shrunkFrom).toBeGreaterThan(60_000);
  expect(JSON.stringify(result).length).toBeLessThan(500_000);
});

test('Run shows a leader being stopped, its successor, and the first one’s return', () => {
  const result = suite.run(inProcessProgram(solution), { seed: 7301 });
  if (result.kind !== 'ran') throw new Error(result.error);
  const kinds = result.trace.events.map(({ kind }) => kind);
  expect(kinds.indexOf('restart')).toBeGreaterThan(kinds.indexOf('crash'));
  const leaders = new Set(
    result.trace.events.filter(({ state }) => state['state'] === 'Leader').map(({ node }) => node),
  );
  expect(leaders.size).toBe(2);
});
