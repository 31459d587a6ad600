/** Raft leader election: what a submission goes through, and the rules it must keep. Hidden from learners. */
import type { Finding } from '#grader/check/finding.ts';
import type { Steps } from '#grader/check/steps.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { scenario, type Shown } from '#grader/kit/scenario/scenario.ts';
import { defineSuite } from '#grader/kit/suite.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import world from '../world/index.ts';
import { traceOf } from '../world/trace.ts';
import { causeOf } from './causes.ts';
import { playedTwice } from './play/other-draws.ts';
import { Player, type Observed } from './play/player.ts';
import { reElectionOf, toldOf } from './play/told.ts';
import * as answers from './rules/answers.ts';
import * as elections from './rules/elections.ts';
import * as leaders from './rules/leaders.ts';
import * as live from './rules/live.ts';
import * as majorities from './rules/majorities.ts';
import * as roles from './rules/roles.ts';
import { isReached, type Rule } from './rules/rule.ts';
import * as state from './rules/state.ts';
import * as terms from './rules/terms.ts';
import * as votes from './rules/votes.ts';
import { asData, fromData } from './schedules/data.ts';
import { directedClusters, splits, typicalClusters } from './schedules/directed-clusters.ts';
import { directedNodes } from './schedules/directed-nodes.ts';
import { directedTimers, highTerms, programSeedOf } from './schedules/directed-timers.ts';
import { recoveries } from './schedules/recoveries.ts';
import { deadlines } from './schedules/rounds/deadlines.ts';
import { fewerRounds } from './schedules/rounds/fewer-rounds.ts';
import { repeats } from './schedules/rounds/repeats.ts';
import { rivals } from './schedules/rounds/rivals.ts';
import type { RaftSchedule } from './schedules/schedule.ts';
import { seededCluster, seededNode } from './schedules/seeded.ts';
import { shorterSchedules, type Broken } from './schedules/shorter.ts';
import { smallerSchedules } from './schedules/smaller.ts';
import { twoLeaders } from './schedules/two-leaders.ts';
import { stageNeeded, stages, withoutLaterStages } from './stages.ts';
import { stageChecks } from './step-checks.ts';
import { samples } from './step-samples.ts';

/**
 * A verdict lists causes before consequences: rules about one node's event come first, rules about the cluster last.
 */
const rules: readonly Rule[] = [
  terms.durableBeforeSend,
  state.stateWellFormed,
  terms.termNeverFalls,
  terms.olderTermRefused,
  terms.higherTermAdopted,
  answers.everyRequestAnswered,
  answers.replyCarriesCurrentTerm,
  answers.messagesWellFormed,
  votes.voteKeptWithinTerm,
  votes.savedVoteIsOfSavedTerm,
  votes.oneVotePerTerm,
  votes.voteNeedsUpToDateLog,
  votes.voteGrantedWhenFree,
  roles.leaderStoodForElection,
  majorities.leaderHasMajority,
  elections.candidacyStartsNewTerm,
  terms.candidateYields,
  elections.electionNotEarly,
  elections.timeoutDrawnAnew,
  elections.electionNotLate,
  roles.leaderLeadsOn,
  roles.candidateStands,
  majorities.wonElectionTaken,
  leaders.heartbeatOnWinning,
  leaders.heartbeatInterval,
  leaders.deposedLeaderSilent,
  leaders.singleLeaderPerTerm,
];
const liveness = [live.leaderElected, live.leaderStays, live.partitionMajorityElects];

/** The player checks rules event by event, so the observation already holds their findings. */
const asKitRule = (
  {
    id,
    title,
    headline,
    explanation,
    source,
    harm,
  }: Pick<Rule, 'id' | 'title' | 'headline' | 'explanation' | 'source' | 'harm'>,
  reached: (observed: Observed) => boolean,
) =>
  defineRule<Observed>({
    id,
    title,
    headline,
    explanation,
    source,
    ...(harm && { harm }),
    reached,
    check({ findings, happened, written }) {
      const found = findings.get(id);
      return found ? { ...found, stage: stageNeeded(found, happened, written().world.disks) } : null;
    },
  });

const judgedRules = [
  ...rules.map((rule) => asKitRule(rule, ({ happened }) => isReached(rule, happened))),
  ...liveness.map((rule) => asKitRule(rule, ({ reachedInCalm }) => reachedInCalm.includes(rule.id))),
];

let usual = new Player(rules);

const plan = {
  share: 50,
  rules: judgedRules,
  causeOf,
  without: withoutLaterStages,
  programSeed: programSeedOf,
  play(schedule: RaftSchedule, subject: Subject, log: Log): Observed | Steps<Observed> {
    const player = subject.origins === null ? usual : new Player(rules, subject.origins);
    if (schedule.comparesTimeouts) return playedTwice(player, schedule, subject, log);
    return subject.promising ? player.playing(schedule, subject, log) : player.play(schedule, subject, log);
  },
  smaller(schedule: RaftSchedule, shown: Shown<Observed>): Iterable<RaftSchedule> {
    if (schedule.world.fates !== null) return smallerSchedules(schedule, brokenIn(shown));
    if (!shown.observed) return [];
    const before = shown.observed.happened.slice(0, brokenIn(shown)?.event);
    return [...fewerRounds(schedule, before), shown.observed.written()];
  },
  shorter: (schedule: RaftSchedule, shown: Shown<Observed>) => shorterSchedules(schedule, brokenIn(shown)),
  asData,
  fromData,
  trace: ({ written, happened, details }: Observed) => traceOf(written(), happened, details),
  told: ({ happened }: Observed, { causes }: Finding) => toldOf(happened, causes),
  sample: ({ written, happened }: Observed) => reElectionOf(written(), happened),
};

function brokenIn(shown: Shown<Observed>): Broken | null {
  if (shown.kind === 'crashed') return null;
  return {
    happened: shown.observed.happened,
    event: shown.finding.causes.at(-1) ?? 0,
    liveness: liveness.some(({ id }) => id === shown.ruleId),
    fates: shown.observed.written().world.fates ?? [],
  };
}

const scenarios = [
  scenario({
    ...plan,
    id: 'one-node',
    title: 'One node among peers that the judge plays',
    directed: [...directedNodes, ...directedTimers],
    seeded: seededNode,
  }),
  scenario({
    ...plan,
    id: 'cluster',
    title: 'A cluster of nodes under faults, then calm',
    directed: [...directedClusters, ...twoLeaders, ...splits],
    seeded: seededCluster,
    typical: typicalClusters,
  }),
  // New directed schedules come last, because a stored counterexample finds its origin by index.
  scenario({
    ...plan,
    id: 'recovery',
    title: 'One node after the same fault has struck many times',
    directed: [...recoveries, ...repeats, ...highTerms],
    share: 0,
    seeded: seededNode,
  }),
  scenario({
    ...plan,
    id: 'deadline',
    title: 'One node whose messages arrive just after its deadlines',
    directed: deadlines,
    share: 0,
    seeded: seededNode,
  }),
  scenario({
    ...plan,
    id: 'rival',
    title: 'One node whose answers are held up while a rival leads and leaves',
    directed: rivals,
    share: 0,
    seeded: seededNode,
  }),
];

export default defineSuite({
  ...world,

  // The player holds the last submission's nodes.
  reset() {
    usual = new Player(rules);
  },

  // The prompt's 60,000 events a second allow each of seven nodes to tick eight times a millisecond.
  ceiling: 6_000_000,
  scenarios,
  stages: stages.map((stage) => ({
    ...stage,
    scenarios,
    ...stageChecks(stage.id, scenarios[0]!),
    samples: samples[stage.id],
  })),

  rules: [...rules, ...liveness].map(({ id, bonus }: { id: string; bonus?: boolean }) => ({
    id,
    ...(bonus && { bonus }),
  })),
});
