/** The directed schedules alone, which are the same for every seed, must find what they are for. @slow */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { applied, mutantOf } from '#content/testing/mutants.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { Player } from '../play/player.ts';
import { electionNotLate, timeoutDrawnAnew } from '../rules/elections.ts';
import { heartbeatInterval, singleLeaderPerTerm } from '../rules/leaders.ts';
import { leaderHasMajority } from '../rules/majorities.ts';
import { leaderLeadsOn } from '../rules/roles.ts';
import type { Rule } from '../rules/rule.ts';
import { durableBeforeSend } from '../rules/terms.ts';
import { voteKeptWithinTerm } from '../rules/votes.ts';
import { directedNodes, node } from './directed-nodes.ts';
import { directedTimers, extremeSeeds, spreadSeed, programSeedOf } from './directed-timers.ts';
import type { RaftSchedule } from './schedule.ts';
import { twoLeaders } from './two-leaders.ts';

const solution = readFileSync(new URL('../../solutions/class-with-fields.ts', import.meta.url), 'utf8');

function played(source: string, rules: readonly Rule[], schedules: readonly RaftSchedule[]) {
  const program = inProcessProgram(source);
  const subject = subjectOf(program);
  return schedules.map((schedule) => {
    program.reseed(programSeedOf(schedule) ?? 0);
    return new Player(rules).play(schedule, subject, silent);
  });
}

/** The rules for the causes are there because an execution ends soon after the first broken rule. */
const electsTwoLeaders = (source: string): boolean =>
  played(source, [durableBeforeSend, voteKeptWithinTerm, leaderHasMajority, singleLeaderPerTerm], twoLeaders).some(
    ({ findings }) => findings.has(singleLeaderPerTerm.id),
  );

test.each([
  'duplicate-votes-counted',
  'grant-never-saved',
  'self-vote-not-saved',
  'vote-forgotten-at-restart',
  'vote-cleared-in-a-save-of-its-own',
  'votes-for-everyone',
  'votes-kept-across-candidacies',
  'votes-of-older-terms-counted',
])('the directed schedules make the mutant %s elect two leaders', async (name) => {
  expect(electsTwoLeaders((await mutantOf('raft-election', name)).source)).toBe(true);
});

test.each(['150 + 150 * ', '300 - 150 * ', '150 + 30 * ', '290 + 30 * '])(
  'a node without a disk elects two leaders if its timeout is %srandom()',
  (timeout) => {
    const source = applied(
      [
        ['environment.disk.load()', 'null'],
        ['150 + 150 * ', timeout],
      ],
      solution,
    );
    expect(electsTwoLeaders(source)).toBe(true);
  },
);

test.each([
  'ticks-21-ms-apart',
  'ticks-22-ms-apart',
  'late-ticker-with-math-random',
  'lonely-leader-never-draws',
  'follower-timeout-nearly-fixed',
  'follower-never-draws',
  'heartbeat-sets-a-fixed-deadline',
  'odd-ticker-hides-a-fixed-deadline',
  'beaten-candidate-never-draws',
  'new-leader-sets-a-fixed-deadline',
  'first-timeout-fixed',
  'lonely-leader-retires',
  'lonely-leader-stands-at-once',
  'silent-peer-given-up',
])('the directed schedules alone catch the mutant %s', async (name) => {
  const { source, killedBy } = await mutantOf('raft-election', name);
  const rules = [electionNotLate, timeoutDrawnAnew, leaderLeadsOn, heartbeatInterval];
  expect(
    played(source, rules, [...directedNodes, ...directedTimers]).flatMap(({ findings }) => [...findings.keys()]),
  ).toContain(killedBy);
});

test.each([
  [extremeSeeds.high, 'this.environment', 300],
  [extremeSeeds.low, 'this.environment', 150],
  [extremeSeeds.high, 'Math', 300],
  [extremeSeeds.low, 'Math', 150],
])('with seed %i, the first four timeouts from %s are within a millisecond of %i ms', (seed, from, extremeMs) => {
  const source = solution.replace('this.environment.random()', `${from}.random()`);
  const [{ happened } = { happened: [] }] = played(source, [], [node({ seed, endAt: 4 * extremeMs + 4 })]);
  const offsets = happened.slice(1).map(({ at }, index) => Math.abs(at - happened[index]!.at - extremeMs));
  expect(offsets).toHaveLength(4);
  expect(Math.max(...offsets)).toBeLessThan(1);
});

test.each(['this.environment', 'Math'])('the draws from %s are well spread where timeouts are compared', (from) => {
  const source = solution.replace('this.environment.random()', `${from}.random()`);
  const [{ happened } = { happened: [] }] = played(source, [], [node({ seed: spreadSeed, endAt: 36 * 300 })]);
  const timeouts = happened.slice(1).map(({ at }, index) => at - happened[index]!.at);
  for (const step of [1, 2, 3, 4])
    for (const first of range(8)) {
      const eight = range(8).map((nth) => timeouts[first + step * nth]!);
      expect(Math.max(...eight) - Math.min(...eight)).toBeGreaterThan(0.75 * 150);
    }
});

test('the judge checks for fixed timeouts only in schedules whose random draws are well spread', () => {
  const fixed = solution.replace('150 * this.environment.random()', '50');
  const schedules = [...directedNodes, ...directedTimers];
  const observed = played(fixed, [timeoutDrawnAnew], schedules);
  const broken = schedules.filter((_, index) => observed[index]!.findings.size > 0);
  expect(new Set(broken.map(({ world }) => world.seed))).toEqual(new Set([spreadSeed]));
  for (const schedule of schedules) if (schedule.comparesTimeouts) expect(programSeedOf(schedule)).toBeDefined();
});

test.each(['this.environment', 'Math'])('timeouts that %s spreads over only 8 ms do not count as fixed', (from) => {
  const source = solution.replace('150 * this.environment.random()', `8 * ${from}.random()`);
  const observed = played(source, [timeoutDrawnAnew], [...directedNodes, ...directedTimers]);
  expect(observed.flatMap(({ findings }) => [...findings.keys()])).toEqual([]);
});
