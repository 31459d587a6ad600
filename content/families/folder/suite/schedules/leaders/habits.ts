/**
 * The chances with which one execution of leader changes makes each choice. A deep mistake needs several choices to go
 * the same way, and chances that are drawn one by one seldom agree. So most executions draw them together, as a profile.
 */
import type { Mix } from '../mix.ts';

/** Two leaders take turns, and each leaves its round half done. One gets the updates, and the other the queries. */
const usual = {
  /** An earlier leader comes back: the one before the last, or with `longAway` one before that with a request open. */
  comeback: 1,
  longAway: 0,
  /** The leader stays, with another quorum. */
  stay: 0,
  /** The quorum avoids the nodes that the last round reached. */
  avoid: 1,
  /** The epoch after a reply asks what has become of it, and an answer to that ends the execution. */
  audit: 1,
  endAtAudit: 0.7,
  /** A node restarts between two epochs: one that is in both quorums, or with `restartLeader` a leader or all. */
  restart: 0,
  restartLeader: 0,
  /** A leader goes on with its stopped round, or is first cut off for some retries. */
  resume: 0,
  wait: 0,
  /** A newly elected leader gets a request, although it has some open. */
  askAgain: 0.4,
  /** Queries and updates take turns. */
  alternate: 1,
  askConditional: 0,
  askFollower: 0,
  /** Two updates come together, or more follow one whose round has stopped. */
  pair: 0,
  pileUp: 0,
  endAtReply: 1,
  /** A round stops: one that would decide a request, one that a timer began, or any other. */
  stopDeciding: 0.9,
  stopTimed: 0,
  stopOther: 0,
  /** A stopped round reaches one node too few, unless one of these applies. */
  withholdAnswers: 0,
  reachNobody: 0,
  reachLastLeader: 0,
  /** A deciding round goes to other nodes than the one before. */
  changeQuorum: 0,
  /** The leader's messages to itself are withheld, and a further node answers instead. */
  skipSelf: 0,
  /** See old-messages.ts for these. */
  oldAnswers: 1,
  repeatedAnswers: 0.3,
  oldCalls: 0,
  oldRequests: 0,
};

type Habit = keyof typeof usual;

/** Makes a choice once. */
export type Does = (habit: Habit) => boolean;

const forgottenPromises = { restart: 0.5, resume: 0.9, reachNobody: 0.5, stopDeciding: 0.7, oldAnswers: 0 };

/** How each profile differs from the usual, under the name of the mistakes that it looks for. */
const profiles: Record<string, Partial<typeof usual>> = {
  oldAcknowledgements: {},
  overwrittenEntries: { pileUp: 1, reachLastLeader: 1 },
  forgottenPromises,
  forgottenVotes: { ...forgottenPromises, stopOther: 0.5 },
  lateCalls: {
    changeQuorum: 0.8,
    oldCalls: 1,
    stopDeciding: 0.5,
    reachNobody: 0.5,
    alternate: 0.6,
    comeback: 0.6,
    endAtReply: 0.6,
  },
  reusedNames: { stay: 0.7, restart: 0.7, restartLeader: 1, skipSelf: 0.7, stopDeciding: 0.3, endAtAudit: 0.3 },
  overlappingRequests: {
    pair: 0.9,
    changeQuorum: 0.6,
    stopDeciding: 0.25,
    stopOther: 0.25,
    withholdAnswers: 0.5,
    resume: 0.7,
    alternate: 0.7,
    endAtAudit: 0.2,
  },
  repeatedEffects: {
    wait: 0.8,
    longAway: 1,
    withholdAnswers: 0.7,
    stopDeciding: 0.35,
    audit: 0,
    askFollower: 0.6,
    oldRequests: 1,
  },
};

/** No profile foresees every mistake. So each habit may be drawn by itself, and in some executions most are. */
const freely = { share: 0.2, most: 0.8, few: 0.05, chances: [0, 0.3, 0.8] };

export function drawHabits({ random, faults }: Mix): Does {
  const isFree = random.chance(freely.share);
  const chances = { ...usual, ...(!isFree && random.pick(Object.values(profiles))) };
  for (const habit of Object.keys(usual) as Habit[])
    if (random.chance(isFree ? freely.most : freely.few)) chances[habit] = random.pick(freely.chances);
  if (!faults.has('restarts')) chances.restart = 0;
  return (habit) => random.chance(chances[habit]);
}
