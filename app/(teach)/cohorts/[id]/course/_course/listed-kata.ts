/** What the course's page needs to know about a kata. */
import type { Kata } from '#content/kata-definition/kata.ts';

export const listedKata = ({
  slug,
  title,
  shortTitle,
  languages,
  stages,
  prose,
  fromMemory,
  explanation,
  own,
}: Kata) => ({
  slug,
  title,
  shortTitle,
  isOwn: own !== undefined,
  withdrawn: own?.withdrawn ?? false,
  languages,
  stages,
  prose,
  fromMemory,
  asksSentence: explanation !== undefined,
});

export type ListedKata = ReturnType<typeof listedKata>;
