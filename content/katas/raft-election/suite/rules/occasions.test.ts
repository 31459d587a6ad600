// @slow
/**
 * A rule that names too few occasions would miss violations. Each must find the same on its own occasions as on all
 * turns.
 */
import { expect, test } from 'vitest';
import { mutantsOf } from '#content/testing/mutants.ts';
import type { Program } from '#contract/judge/judge-session.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { Crash, subjectOf } from '#grader/kit/world/subject.ts';
import { randomOf } from '#grader/sim/random.ts';
import { Player } from '../play/player.ts';
import { directedClusters } from '../schedules/directed-clusters.ts';
import { directedNodes } from '../schedules/directed-nodes.ts';
import type { RaftSchedule } from '../schedules/schedule.ts';
import { seededCluster, seededNode } from '../schedules/seeded.ts';
import * as answers from './answers.ts';
import * as elections from './elections.ts';
import * as leaders from './leaders.ts';
import * as majorities from './majorities.ts';
import { bits } from './occasions.ts';
import * as roles from './roles.ts';
import type { Occasion, Rule } from './rule.ts';
import * as state from './state.ts';
import * as terms from './terms.ts';
import * as votes from './votes.ts';

const rules: Rule[] = [leaders, votes, majorities, terms, elections, answers, roles, state].flatMap((module) =>
  Object.values(module),
);
/** A rule that names all of these sees every turn that has any occasion. */
const everyOccasion = Object.keys(bits) as readonly Occasion[];
const shownEverything = rules.map((rule) => ({ ...rule, on: everyOccasion }));

const mutants = (await mutantsOf('raft-election')).filter((_, index) => index % byDepth(12, 4) === 0);

/** Schedules that last half a minute would add nothing here. */
const short = ({ world }: RaftSchedule) => world.endAt < 10_000;
const schedules: RaftSchedule[] = [
  ...directedNodes.filter(short),
  ...directedClusters.slice(0, 20),
  ...[1, 2, 3, 4, 5, 6].flatMap((seed) => [seededNode(randomOf(seed)), seededCluster(randomOf(seed))]),
];

function foundIn(player: Player, schedule: RaftSchedule, program: Program): unknown {
  program.reseed(0);
  try {
    const { findings } = player.play(schedule, subjectOf(program), silent);
    return [...findings].map(([rule, { message, causes }]) => [rule, message, causes]);
  } catch (error) {
    if (error instanceof Crash) return error.message;
    throw error;
  }
}

test('the judge misses no violation by skipping events that a rule ignores', () => {
  const sparing = new Player(rules);
  const thorough = new Player(shownEverything);
  let broken = 0;
  for (const { file, source } of mutants) {
    const program = inProcessProgram(source);
    for (const schedule of schedules) {
      const found = foundIn(sparing, schedule, program);
      expect(found, file).toEqual(foundIn(thorough, schedule, program));
      if (Array.isArray(found) && found.length > 0) broken++;
    }
  }
  expect(broken).toBeGreaterThan(byDepth(30, 100));
});
