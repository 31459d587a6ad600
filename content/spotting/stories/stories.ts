/**
 * All stories, and the part of each that may be shown before it is answered. Server only: importing this imports
 * every answer.
 */
import { blastRadiusStories } from './blast-radius.ts';
import { consensusStories } from './consensus.ts';
import { failureDetectorStories } from './failure-detectors.ts';
import { failureModelStories } from './failure-models.ts';
import { fallacyStories } from './fallacies.ts';
import { happensBeforeStories } from './happens-before.ts';
import { idempotencyStories } from './idempotency.ts';
import { leaderElectionStories } from './leader-election.ts';
import { overloadStories } from './overload.ts';
import { partitionStories } from './partitions.ts';
import { physicalClockStories } from './physical-clocks.ts';
import { quorumStories } from './quorums.ts';
import { replicationStories } from './replication.ts';
import type { SpottingStory } from './story.ts';
import { timingModelStories } from './timing-models.ts';
import { vectorClockStories } from './vector-clocks.ts';

/** Grouped by main concept, in glossary order. Don't ask them in this order. */
export const stories: readonly SpottingStory[] = [
  ...fallacyStories,
  ...failureModelStories,
  ...timingModelStories,
  ...happensBeforeStories,
  ...vectorClockStories,
  ...physicalClockStories,
  ...failureDetectorStories,
  ...consensusStories,
  ...leaderElectionStories,
  ...quorumStories,
  ...partitionStories,
  ...replicationStories,
  ...idempotencyStories,
  ...overloadStories,
  ...blastRadiusStories,
];

const byId = new Map(stories.map((story) => [story.id, story]));

/** Includes the answer. Undefined for an unknown id. */
export const findStory = (id: string): SpottingStory | undefined => byId.get(id);

/** The part of a story that a browser may receive before the learner answers. */
export interface StoryQuestion {
  id: string;
  text: string;
  /** How many concepts to pick. */
  picks: 1 | 2;
}

/** Returns only the question. Throws a RangeError for an unknown id. */
export function questionFor(id: string): StoryQuestion {
  const story = findStory(id);
  if (!story) throw new RangeError(`there is no story ${JSON.stringify(id)}`);
  return { id: story.id, text: story.text, picks: story.concepts.length };
}
