/**
 * The order in which learners first meet the stories. It is the same for everyone, mixes the concepts, spaces out
 * stories with the same concept, and reaches every concept early.
 */
import { encodeText } from '#contract/text/codec.ts';
import type { ConceptId } from '../concepts/concept.ts';
import { stories } from './stories/stories.ts';
import type { SpottingStory } from './stories/story.ts';

/** The minimum number of stories between two that show the same concept, while others remain. */
const apartMin = 6;
/**
 * How far a concept may be ahead of the least seen one. Without a lead, the last story of each round would give
 * itself away.
 */
const leadMax = 1;

export const introduction: readonly string[] = introductionOf(stories);

/**
 * Returns the ids of `all`, shuffled and then spread out. The shuffle hashes only the id, so a new story hardly
 * moves the others.
 */
export function introductionOf(all: readonly SpottingStory[]): string[] {
  const left = [...all].sort((a, b) => hash(a.id) - hash(b.id));
  const order: SpottingStory[] = [];
  while (left.length > 0) {
    const recent = new Set(order.slice(-apartMin).flatMap(({ concepts }) => concepts));
    const isFresh = ({ concepts }: SpottingStory) => !concepts.some((id) => recent.has(id));
    const met = (id: ConceptId) => order.filter(({ concepts }) => concepts.some((one) => one === id)).length;
    const metLeast = Math.min(...left.flatMap(({ concepts }) => concepts).map(met));
    const isNext = (one: SpottingStory) => isFresh(one) && one.concepts.every((id) => met(id) <= metLeast + leadMax);
    const at = [left.findIndex(isNext), left.findIndex(isFresh), 0].find((index) => index >= 0) ?? 0;
    order.push(...left.splice(at, 1));
  }
  return order.map(({ id }) => id);
}

/** FNV-1a, 32 bits. */
function hash(text: string): number {
  let value = 0x811c9dc5;
  for (const byte of encodeText(text)) value = Math.imul(value ^ byte, 0x01000193) >>> 0;
  return value;
}
