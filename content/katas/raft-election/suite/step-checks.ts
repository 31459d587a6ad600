/**
 * The checks for the steps in steps.md. Each puts one node among the judge's peers, and ends before the node needs a
 * later step. In a cluster of the learner's own nodes, one unwritten part would break the rules of all the others.
 */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import type { ScenarioOf } from '#grader/kit/scenario/scenario.ts';
import type { Stage, StepCheck } from '#grader/kit/stages.ts';
import { everyRequestAnswered, messagesWellFormed, replyCarriesCurrentTerm } from './rules/answers.ts';
import { candidacyStartsNewTerm, electionNotEarly, electionNotLate, timeoutDrawnAnew } from './rules/elections.ts';
import { deposedLeaderSilent, heartbeatInterval, heartbeatOnWinning } from './rules/leaders.ts';
import { leaderHasMajority, wonElectionTaken } from './rules/majorities.ts';
import { candidateStands, leaderLeadsOn, leaderStoodForElection } from './rules/roles.ts';
import type { Rule } from './rules/rule.ts';
import { stateWellFormed } from './rules/state.ts';
import { candidateYields, higherTermAdopted, olderTermRefused, termNeverFalls } from './rules/terms.ts';
import { oneVotePerTerm, voteGrantedWhenFree, voteKeptWithinTerm } from './rules/votes.ts';
import { cluster } from './schedules/directed-clusters.ts';
import { generous, heartbeat, node, request, saved, silent } from './schedules/directed-nodes.ts';
import { extremeSeeds, spreadSeed } from './schedules/directed-timers.ts';
import { askedAt, asks, beats, inRounds, refuses, said, votes } from './schedules/rounds/round.ts';
import type { RaftSchedule } from './schedules/schedule.ts';

interface Check {
  schedules: RaftSchedule[];
  rules: Rule[];
}

/** The node's first timeouts are the shortest that it can draw, or the longest. */
const { low, high } = extremeSeeds;
const withoutLog = { ...saved, log: [] };
const onTime = [electionNotEarly, electionNotLate];
const answering = [everyRequestAnswered, replyCarriesCurrentTerm];

/** A missing timer shows after two of the longest timeouts. */
const timing: Check = {
  schedules: [low, high].map((seed) => node({ seed, endAt: 650 })),
  rules: [stateWellFormed, ...onTime],
};

const standing: Check = {
  schedules: [
    node({ seed: low, endAt: 1_000 }),
    { ...node({ seed: spreadSeed, endAt: 3_300 }), comparesTimeouts: true },
    // Its requests must say where this log ends.
    node({ seed: low, endAt: 350, disk: saved }),
  ],
  rules: [stateWellFormed, candidacyStartsNewTerm, messagesWellFormed, ...onTime, timeoutDrawnAnew],
};

const voting: Check = {
  schedules: [
    // Two candidates ask a follower. The first has the id 0, which some programs take for no vote.
    withWorld(node({ seed: low, endAt: 80, moves: [request(40, 1, 1), request(60, 2)] }), { ids: [1, 0, 2] }),
    // A vote restarts the timer, and a refusal does not.
    node({ seed: low, endAt: 300, moves: [request(100, 1, 1)] }),
    node({ seed: high, endAt: 500, moves: [request(10, 1, 1), request(120, 2)] }),
    // A rival asks a candidate, and so does the candidate of the next term.
    node({ seed: high, endAt: 360, moves: [request(330, 1), request(340, 2, 1)] }),
  ],
  rules: [stateWellFormed, higherTermAdopted, ...answering, oneVotePerTerm, voteGrantedWhenFree, ...onTime],
};

const winning: Check = {
  schedules: [
    ...[3, 4].map((size) => node({ size, seed: low, endAt: 500, behaviour: generous })),
    // Everybody refuses, in several elections.
    node({ seed: low, endAt: 500, behaviour: { ...silent, lost: 0 } }),
    { ...withWorld(cluster({ size: 1, seed: low }), { endAt: 500 }), liveness: null },
    // Two elections bring one vote each, which would be a majority only together.
    inRounds([0, 1, 2, 3, 4], [[], said(askedAt, votes(1)), said(askedAt, votes(2))], withoutLog),
    // A vote arrives when the candidate has already stepped down.
    inRounds([0, 1, 2], [[], said(askedAt, asks(1, 1), votes(2, -1))], withoutLog),
  ],
  rules: [stateWellFormed, leaderStoodForElection, leaderHasMajority, wonElectionTaken, leaderLeadsOn, candidateStands],
};

/** Among five nodes, votes still arrive after the win. */
const beating: Check = {
  schedules: [3, 5].map((size) => node({ size, seed: low, endAt: 450, behaviour: generous })),
  rules: [messagesWellFormed, heartbeatOnWinning, heartbeatInterval, deposedLeaderSilent],
};

/** A candidate hears from its term's winner, which a calm election seldom brings about. */
const following: Check = {
  schedules: [node({ seed: high, endAt: 340, moves: [heartbeat(330, 1)] })],
  rules: [candidateYields, voteKeptWithinTerm],
};

const refusing: Check = {
  schedules: [
    // The node follows the leader of term 2, with its vote still free, and hears from term 1.
    ...[request, heartbeat].map((stale) =>
      node({ seed: high, endAt: 500, moves: [heartbeat(10, 1, 2), stale(120, 2, -1)] }),
    ),
    // A vote from its first election arrives in its second.
    inRounds([0, 1, 2], [[], [], said(askedAt, votes(1, -1))], withoutLog),
    // A candidate hears from the leader of the term before.
    inRounds([0, 1, 2], [[], said(askedAt, beats(1, -1))], withoutLog),
  ],
  rules: [termNeverFalls, olderTermRefused, ...answering, leaderHasMajority, electionNotLate],
};

const steppingDown: Check = {
  schedules: [
    // A leader learns of a higher term from a reply, which restarts no timer by itself.
    node({
      size: 2,
      seed: high,
      endAt: 1_100,
      behaviour: { ...generous, later: { from: 340, behaviour: { ...generous, higher: 1 } } },
    }),
    // A follower learns of one from a late refusal, and its timer must run on.
    withWorld(inRounds([0, 1, 2], [[], [...said(askedAt, beats(1)), ...said(140, refuses(2, 1))]], withoutLog), {
      seed: high,
    }),
  ],
  rules: [higherTermAdopted, deposedLeaderSilent, ...onTime],
};

const byStage: Readonly<Record<string, Check[]>> = {
  'calm-election': [timing, standing, voting, winning, beating],
  'bad-network': [refusing, steppingDown],
};
const lastByStage: Readonly<Record<string, Check>> = { 'calm-election': following };

/** Every scenario of this suite plays any schedule alike, so one serves for all checks. */
export function stageChecks(stage: string, scenario: ScenarioOf<RaftSchedule>): Pick<Stage, 'checks' | 'lastCheck'> {
  const bound = ({ schedules, rules }: Check): StepCheck => ({
    plays: () => schedules.map((schedule) => scenario.playOf(schedule)),
    rules: rules.map(({ id }) => id),
  });
  const last = lastByStage[stage];
  return { checks: (byStage[stage] ?? []).map(bound), lastCheck: last && bound(last) };
}
