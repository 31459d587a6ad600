/** Raft log replication: what a submission goes through, and the rules it must keep. Hidden from learners. */
import { shorterSchedules } from '#content/families/cluster/suite/shrinking.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import { defineSuite } from '#grader/kit/suite.ts';
import { Overrun } from '#grader/kit/world/log.ts';
import { traceOf } from '../world/execution.ts';
import world from '../world/index.ts';
import { Player } from '../world/player.ts';
import { asData, fromData, type LogSchedule } from '../world/schedule.ts';
import { shownSchedule } from '../world/visible.ts';
import type { Books } from './rules/books.ts';
import { played } from './play.ts';
import * as commits from './rules/commits.ts';
import * as disks from './rules/disks.ts';
import * as followers from './rules/followers.ts';
import { causeOf, leaderHasCommitted, oneCommandPerIndex } from './rules/harms.ts';
import * as leaders from './rules/leaders.ts';
import * as progress from './rules/progress.ts';
import * as terms from './rules/terms.ts';
import { directed } from './schedules/directed.ts';
import { seeded } from './schedules/seeded.ts';
import { smaller } from './schedules/smaller.ts';
import { stages } from './stages.ts';
import { stageChecks } from './step-checks.ts';
import { samples } from './step-samples.ts';

/** Causes before their consequences. */
const rules = [
  terms.stateWellFormed,
  disks.startsFromDisk,
  terms.electionsObeyed,
  terms.higherTermAdopted,
  disks.termSaved,
  terms.olderTermRefused,
  leaders.leaderOnlyAppends,
  leaders.tickReachesEveryPeer,
  followers.everyRequestAnswered,
  followers.previousEntryChecked,
  followers.entriesStored,
  followers.truncateOnlyAtConflict,
  followers.conflictDropsTail,
  followers.replyNamesMatch,
  disks.savedBeforeAcknowledging,
  disks.everySaveSafe,
  leaders.indexStaysInLog,
  leaders.requestMatchesLog,
  commits.commitNeedsMajority,
  commits.followerCommitsMatched,
  commits.commitNeverFalls,
  commits.commitOwnTerm,
  progress.noFlood,
  progress.logReachesEveryone,
  progress.proposalCommits,
  leaderHasCommitted,
  oneCommandPerIndex,
];

let usual = new Player();

const cluster = scenario<LogSchedule, Books>({
  id: 'cluster',
  title: 'Replicas under faults and elections, then calm',
  directed,
  share: 100,
  seeded,
  typical: [shownSchedule],
  *play(schedule, subject, log) {
    const books = yield* played(subject.origins ? new Player(subject.origins) : usual, schedule, subject, log);
    const error = books.crash?.error;
    if (error instanceof Overrun) throw error;
    // A right leader may fail on a wrong index, and then the reply is the mistake to show.
    if (!error || followers.replyNamesMatch.check(books)) return books;
    error.trace = traceOf(books);
    error.broken = rules.filter((rule) => rule.check(books)).map(({ id }) => id);
    error.observed = books;
    throw error;
  },
  rules,
  causeOf,
  smaller,
  shorter: (_, { observed }) => shorterSchedules(observed!),
  asData,
  fromData,
  trace: traceOf,
  told: (_, { causes }) => range(Math.max(...causes) + 1),
});

export default defineSuite({
  ...world,
  // The player holds the last submission's nodes.
  reset: () => void (usual = new Player()),
  scenarios: [cluster],
  stages: stages.map((stage) => ({
    ...stage,
    scenarios: [cluster],
    ...stageChecks(stage.id, cluster),
    samples: samples[stage.id],
  })),
  rules,
});
