/** Chooses the events that a counterexample shows. The fewer there are, the better the shrinker likes a schedule. */
import type { Finding } from '#grader/check/finding.ts';
import { storyOf } from '../world/story.ts';
import type { Books } from './books/book-entries.ts';

export const toldOf = ({ election }: Books, { causes }: Finding): number[] => storyOf(election, causes);
