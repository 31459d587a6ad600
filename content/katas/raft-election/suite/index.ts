/** Raft leader election: what a submission goes through, and the rules it must keep. Hidden from learners. */
import type { Finding } from '../../../../grader/check/finding.ts';
import type { Steps } from '../../../../grader/check/steps.ts';
import { defineSuite } from '../../../../grader/kit/suite.ts';
import { invariant } from '../../../../grader/kit/invariant.ts';
import type { Log } from '../../../../grader/kit/log.ts';
import { scenario, type Shown } from '../../../../grader/kit/scenario.ts';
import type { Subject } from '../../../../grader/kit/subject.ts';
import { directedClusters, directedNodes, splits, typicalClusters } from './directed.ts';
import { type Observed, Player } from './player.ts';
import * as answers from './rules/answers.ts';
import * as elections from './rules/elections.ts';
import * as leaders from './rules/leaders.ts';
import * as live from './rules/live.ts';
import * as roles from './rules/roles.ts';
import { isReached, type Rule } from './rules/rule.ts';
import * as state from './rules/state.ts';
import * as terms from './rules/terms.ts';
import * as votes from './rules/votes.ts';
import type { RaftSchedule } from './schedule.ts';
import { seededCluster, seededNode } from './seeded.ts';
import { asData, type Broken, shorterSchedules, smallerSchedules } from './smaller.ts';
import { reElectionOf, toldOf, traceOf } from './trace.ts';
import { visible } from './visible.ts';

/** A verdict tells causes before consequences: first what one event of one node shows to be wrong, last what becomes of the cluster. */
const rules: readonly Rule[] = [
  state.stateWellFormed,
  terms.durableBeforeSend,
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
  votes.leaderHasMajority,
  elections.candidacyStartsNewTerm,
  terms.candidateYields,
  elections.electionNotEarly,
  elections.timeoutDrawnAnew,
  elections.electionNotLate,
  roles.leaderLeadsOn,
  roles.candidateStands,
  votes.wonElectionTaken,
  leaders.heartbeatOnWinning,
  leaders.heartbeatInterval,
  leaders.deposedLeaderSilent,
  leaders.singleLeaderPerTerm,
];
const liveness = [live.leaderElected, live.leaderStays, live.partitionMajorityElects];

/** What each rule found is in the observation already: rules look at every event as it happens. */
const asInvariant = (
  { id, title, explanation, source }: Pick<Rule, 'id' | 'title' | 'explanation' | 'source'>,
  reached: (observed: Observed) => boolean,
) =>
  invariant<Observed>({ id, title, explanation, source, reached, check: ({ findings }) => findings.get(id) ?? null });

const invariants = [
  ...rules.map((rule) => asInvariant(rule, ({ happened }) => isReached(rule, happened))),
  ...liveness.map((rule) => asInvariant(rule, ({ reachedInCalm }) => reachedInCalm.includes(rule.id))),
];

let usual = new Player(rules);
/** What playing a schedule showed where it broke a rule, null where it ended in a crash; and its decisions written out. */
interface Known {
  observed: Observed | null;
  written: RaftSchedule;
}
/** Of schedules that failed: what smaller ones are made of. */
let shownBy = new WeakMap<RaftSchedule, Known>();

/** A schedule as it was decided: known of those that failed, and of the one played last. */
const decided = (schedule: RaftSchedule): RaftSchedule =>
  shownBy.get(schedule)?.written ?? (usual.played === schedule ? usual.written() : schedule);

const plan = {
  share: 50,
  invariants,
  play(schedule: RaftSchedule, subject: Subject, log: Log): Observed | Steps<Observed> {
    const player = subject.sights === null ? usual : new Player(rules, subject.sights);
    if (subject.promising) return playing(player, schedule, subject, log);
    let observed: Observed | null = null;
    try {
      observed = player.play(schedule, subject, log);
      return observed;
    } finally {
      keep(schedule, observed, player);
    }
  },
  smaller(schedule: RaftSchedule, shown: Shown): Iterable<RaftSchedule> {
    const known = shownBy.get(schedule);
    if (known === undefined) return [];
    return schedule.world.fates === null ? [known.written] : smallerSchedules(schedule, brokenIn(known, shown));
  },
  shorter(schedule: RaftSchedule, shown: Shown): Iterable<RaftSchedule> {
    const known = shownBy.get(schedule);
    return known === undefined ? [] : shorterSchedules(schedule, brokenIn(known, shown));
  },
  asData,
  trace: ({ schedule, happened, details }: Observed) => traceOf(decided(schedule), happened, details),
  told: ({ happened }: Observed, { causes }: Finding) => toldOf(happened, causes),
  sample: ({ schedule, happened }: Observed) => reElectionOf(decided(schedule), happened),
};

function* playing(player: Player, schedule: RaftSchedule, subject: Subject, log: Log): Steps<Observed> {
  let observed: Observed | null = null;
  try {
    observed = yield* player.playing(schedule, subject, log);
    return observed;
  } finally {
    keep(schedule, observed, player);
  }
}

function keep(schedule: RaftSchedule, observed: Observed | null, player: Player): void {
  if (observed === null || observed.findings.size > 0) shownBy.set(schedule, { observed, written: player.written() });
}

function brokenIn({ observed, written }: Known, shown: Shown): Broken | null {
  if (observed === null || shown.kind === 'crashed') return null;
  return {
    happened: observed.happened,
    event: shown.finding.causes.at(-1) ?? 0,
    liveness: liveness.some(({ id }) => id === shown.invariant),
    fates: written.world.fates ?? [],
  };
}

export default defineSuite({
  exports: { Node: 'class' },

  instead: {
    'to wait': 'environment.setTimer',
    'the time': 'environment.now()',
    chance: 'environment.random()',
    'a network': 'environment.send',
  },
  promises:
    'Your code uses promises. Callbacks that can run within the current event finish before the judge inspects the node; anything that waits longer is too late.',

  // Every submission plays the same directed schedules: what one showed in them must not appear in the next one's trace.
  reset() {
    usual = new Player(rules);
    shownBy = new WeakMap();
  },

  scenarios: [
    scenario({
      ...plan,
      id: 'one-node',
      title: 'One node among peers that the judge plays',
      directed: directedNodes,
      seeded: seededNode,
    }),
    scenario({
      ...plan,
      id: 'cluster',
      title: 'A cluster of nodes under faults, then calm',
      directed: [...directedClusters, ...splits],
      seeded: seededCluster,
      typical: typicalClusters,
    }),
  ],

  invariants: [...rules, ...liveness].map(({ id, bonus }: { id: string; bonus?: boolean }) => ({
    id,
    ...(bonus && { bonus }),
  })),

  visible,
});
