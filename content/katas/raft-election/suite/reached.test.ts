/** A verdict's list of rules gives a node no credit for what it never did. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import suite from './index.ts';
import { leaderElected, leaderStays } from './rules/live.ts';

/** A node that sends nothing. `start` is the body of that method. */
const silentNode = (start = ''): string => `
  export class Node {
    constructor(environment) {
      const { currentTerm = 0, votedFor = null, log = [] } = environment.disk.load() ?? {};
      Object.assign(this, { environment, id: environment.id, currentTerm, votedFor, log, state: 'Follower' });
    }
    start() { ${start} }
    receive() {}
  }`;

function judged(source: string) {
  const session = suite.open(inProcessProgram(source), { seed: 1, schedules: 100 });
  session.explore(100);
  const { kind, rules = [] } = session.conclude();
  return { kind, ...Object.fromEntries(rules.map(({ id, outcome }) => [id, outcome])) };
}

test('a node that never stands for election reaches no rule about candidates or leaders', () => {
  expect(judged(silentNode())).toMatchObject({
    'state-well-formed': 'held',
    'election-not-late': 'broken',
    'election-not-early': 'not-reached',
    'leader-has-majority': 'not-reached',
    'single-leader-per-term': 'not-reached',
    'heartbeat-interval': 'not-reached',
    'leader-stays': 'not-reached',
  });
});

test('a rule that a node broke shortly before it threw is listed as broken', () => {
  const source = silentNode(`this.currentTerm += 1; this.environment.setTimer(10, () => { throw new Error('no'); });`);
  expect(judged(source)).toMatchObject({ kind: 'crashed', 'candidacy-starts-new-term': 'broken' });
});

test('a node that ignores every message gets no credit for leading a cluster of one', () => {
  const solution = readFileSync(new URL('../solutions/plain.js', import.meta.url), 'utf8');
  const rules: Record<string, string> = judged(solution.replace('receive(from, message) {', '$& return;'));
  for (const id of [leaderElected.id, leaderStays.id]) expect(['broken', 'not-reached']).toContain(rules[id]);
});
