/** The map's facts about our katas, which are the same for every reader. Pure. */
import { remembered } from '#content/course/remembered.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { listPrerequisites, groupByTrack } from '#content/kata-definition/tracks.ts';
import { onService, variantsOf } from '#content/kata-definition/variants.ts';
import { levelCounts } from '#content/levels/counts.ts';
import { withAnd } from '#contract/text/lists.ts';

export interface CardFacts {
  slug: string;
  title: string;
  summary: string;
  /** "45 min · Builds on Raft leader election". */
  effort: string;
  required?: true | undefined;
  variants?: { slug: string; name: string }[] | undefined;
  levels?: number | undefined;
}

export interface TrackFacts {
  id: string;
  title: string;
  cards: CardFacts[];
}

/** `TrackFacts[]` as JSON, made once, because React would visit each value for every reader. */
export const mapFacts = remembered((katas: readonly Kata[]): string =>
  JSON.stringify(
    groupByTrack(katas).map(({ id, title, katas: own }): TrackFacts => ({
      id,
      title,
      cards: own.map((kata) => cardFacts(kata, katas)),
    })),
  ),
);

function cardFacts(kata: Kata, katas: readonly Kata[]): CardFacts {
  const { slug, title, summary, limitMinutes, required } = kata;
  const prerequisites = listPrerequisites(kata, katas).map((one) => one.title.replace(/^An? /, (a) => a.toLowerCase()));
  const variants = variantsOf(kata, katas).map((one) => ({ slug: one.slug, name: onService(one) }));
  return {
    slug,
    title,
    summary,
    effort: `${limitMinutes} min${prerequisites.length > 0 ? ` · Builds on ${withAnd(prerequisites)}` : ''}`,
    required: required || undefined,
    variants: variants.length > 0 ? variants : undefined,
    levels: levelCounts[slug],
  };
}
