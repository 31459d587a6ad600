/** The whole glossary. It is apart from concepts.ts, which browsers load for the quiz and the claims. */
import { furtherEntries as written } from '../prose/generated/public/further-entries.ts';
import type { EntryId, GlossaryEntry } from './concept.ts';
import { concepts } from './concepts.ts';

export const furtherEntries: readonly GlossaryEntry[] = written;

export const glossary: readonly GlossaryEntry[] = [...concepts, ...furtherEntries];

/** Every id has an entry: the build refuses a missing file. */
export const glossaryEntry = (id: EntryId): GlossaryEntry => glossary.find((entry) => entry.id === id)!;

/** The katas that name an entry: the best start first, then the one in its picture, and variants last. */
export function katasShowing<Kata extends { slug: string; variantOf?: string; concepts: readonly EntryId[] }>(
  { id, startWith, pictureFrom }: GlossaryEntry,
  katas: readonly Kata[],
): Kata[] {
  const rank = ({ slug, variantOf }: Kata) => (slug === startWith ? 0 : slug === pictureFrom ? 1 : variantOf ? 3 : 2);
  return katas.filter((kata) => kata.concepts.includes(id)).toSorted((one, other) => rank(one) - rank(other));
}
