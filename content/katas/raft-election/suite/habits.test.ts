// @slow
/** Right nodes with odd habits that the prompt permits. Each is a solution with a few edits, and must pass. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { byDepth, except } from '#contract/testing/depth.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { randomOf } from '#grader/sim/random.ts';
import suite from './index.ts';
import { Player } from './play/player.ts';
import { seededCluster } from './schedules/seeded.ts';

const plain = 'class-with-fields.ts';
const nextHeartbeat = 'this.heartbeatTimer = this.environment.setTimer(50, () => this.heartbeat());';
const asksAgain = "if (this.state === 'Candidate' && now >= this.askAgainAt) this.askForVotes();";
const sendsHeartbeat =
  "this.environment.send(peer, { type: 'AppendEntries', term: this.currentTerm, leaderId: this.id, entries: [] })";

/** Runs `action` at each of these intervals from the start, while the node leads. */
const whileLeading = (intervalsMs: number[], action: string): Edit => [
  'start(): void {',
  `start(): void {
    const again = (ms) => {
      if (this.state === 'Leader') ${action};
      this.environment.setTimer(ms, () => again(ms));
    };
    [${intervalsMs.join()}].forEach((ms) => again(ms));`,
];

const habits: [habit: string, solution: string, edits: Edit[]][] = [
  ['runs one heartbeat interval from its start', plain, [whileLeading([50], 'this.heartbeat()'), [nextHeartbeat, '']]],
  [
    'adds an extra heartbeat every 20 ms',
    plain,
    [whileLeading([20], `for (const peer of this.environment.peers) ${sendsHeartbeat}`)],
  ],
  [
    'runs its regular and its extra heartbeats from its start',
    plain,
    [whileLeading([40, 20], 'this.heartbeat()'), [nextHeartbeat, '']],
  ],
  [
    'announces its win, and then starts its heartbeats with another',
    plain,
    [['this.heartbeat();', `for (const peer of this.environment.peers) ${sendsHeartbeat}; this.heartbeat();`]],
  ],
  ['polls its clock every millisecond', 'ticker.ts', [['TICK_MS = 10', 'TICK_MS = 1']]],
  [
    'polls its clock every 20 ms, and draws up to 300 ms',
    'ticker.ts',
    [
      ['TICK_MS = 10', 'TICK_MS = 20'],
      ['HEARTBEAT_MS = 45', 'HEARTBEAT_MS = 39'],
      ['150 * this.env.random()', 'Math.floor(151 * this.env.random())'],
    ],
  ],
  [
    'counts its ticks instead of reading its clock',
    'ticker.ts',
    [
      ['private electionAt', 'private tickedMs = 0; private electionAt'],
      ['const now = this.env.now();', 'const now = (this.tickedMs += TICK_MS);'],
      ['this.env.now() + ASK_AGAIN_MS', 'this.tickedMs + ASK_AGAIN_MS'],
      ['this.env.now() + HEARTBEAT_MS', 'this.tickedMs + HEARTBEAT_MS'],
      ['this.env.now() + 150 + 150', 'this.tickedMs + 160 + 140'],
    ],
  ],
  ['draws its timeouts from only 150–175 ms', plain, [['150 * this.environment', '25 * this.environment']]],
  ['draws them from as few with Math.random', plain, [['150 * this.environment', '25 * Math']]],
  [
    'seeds a generator of its own from three draws',
    plain,
    [
      [
        'start(): void {',
        `next() { return (this.last = (this.last * 48271) % 2147483647) / 2147483647; }
        start(): void { this.last = [1, 2, 3].reduce((sum) => sum + Math.floor(this.environment.random() * 7e8), 1);`,
      ],
      ['150 * this.environment.random()', '150 * this.next()'],
    ],
  ],
  [
    'draws a timeout when it starts or stands, and keeps it as a follower',
    plain,
    [
      [
        'start(): void {',
        'draw() { this.delay = 150 + 150 * this.environment.random(); } start(): void { this.draw();',
      ],
      ['this.currentTerm += 1;', 'this.currentTerm += 1; this.draw();'],
      ['150 + 150 * this.environment.random()', 'this.delay'],
    ],
  ],
  [
    'saves before and after each change, and saves a new term before it votes in it',
    plain,
    [
      ['this.currentTerm += 1;', 'this.save(); this.currentTerm += 1; this.votedFor = null; this.save();'],
      ['this.currentTerm = term;', 'this.save(); this.currentTerm = term;'],
      ['this.log = saved?.log ?? [];', 'this.log = saved?.log ?? []; this.save(); this.save();'],
    ],
  ],
  [
    'sends its heartbeats, and only then checks its majority',
    'leads-while-heard.ts',
    [
      ['if (!this.isMajority(heard)) return this.becomeFollower();', ''],
      ['this.then(50,', 'if (!this.isMajority(heard)) this.becomeFollower(); else this.then(50,'],
    ],
  ],
  [
    'asks again, and only then checks its timeout',
    'ticker.ts',
    [
      [asksAgain, ''],
      ['if (now >= this.electionAt)', `${asksAgain} if (now >= this.electionAt)`],
    ],
  ],
  [
    'backs off after each election, but only as far as 280–300 ms',
    plain,
    [
      ['this.currentTerm += 1;', 'this.currentTerm += 1; this.spread = Math.max(20, (this.spread ?? 150) / 2);'],
      ['150 + 150 *', '300 - (this.spread ?? 150) *'],
    ],
  ],
  ['steps down after five seconds without a majority', 'leads-while-heard.ts', [['= 300', '= 5_000']]],
];

const edited = (solution: string, edits: readonly Edit[]): string =>
  applied(edits, readFileSync(new URL(`../solutions/${solution}`, import.meta.url), 'utf8'));

/** Each has thousands of events, and is a variant of another habit. */
const repeats = ['runs one heartbeat interval from its start', 'adds an extra heartbeat every 20 ms'];

test.each(except(habits, repeats, ([habit]) => habit))('a node passes if it %s', (_habit, solution, edits) => {
  // The directed schedules come first, and there are fewer than 200.
  const session = suite.open(inProcessProgram(edited(solution, edits)), { seed: 7301, schedules: byDepth(200, 2_000) });
  session.explore(Infinity);
  expect(session.conclude()).toMatchObject({ kind: 'explored', violations: [] });
});

test('a random schedule ends after 1,000 idle ticks, unless its seed is a multiple of sixteen', () => {
  const subject = subjectOf(inProcessProgram(edited('ticker.ts', [['TICK_MS = 10', 'TICK_MS = 1']])));
  const clusters = range(64).map((seed) => seededCluster(randomOf(seed)));
  const ticks = clusters.map((schedule) => {
    const { happened, findings } = new Player([]).play(schedule, subject, silent);
    expect([...findings.keys()]).toEqual([]);
    return happened.filter(({ kind, sent }) => kind === 'timer' && sent.length === 0).length;
  });
  const longer = clusters.filter((_, index) => ticks[index]! > 1_000);
  expect(new Set(longer.map(({ world }) => world.seed % 16))).toEqual(new Set([0]));
  expect(ticks).toContain(1_000);
});
