/**
 * All stories, and the part of each that may be shown before it is answered. Server only: importing this imports
 * every answer.
 */
import { stories as written } from '#content/prose/generated/keys/stories.ts';
import type { SpottingStory } from './story.ts';

/** Grouped by main concept, in glossary order. Don't ask them in this order. */
export const stories: readonly SpottingStory[] = written;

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
