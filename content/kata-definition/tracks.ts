/** Arranges katas on the map, by the track and the prerequisites in each one's description. Pure. */
import { trackIds, trackTitles, type TrackId } from '#contract/folder/tracks.ts';
import type { Kata } from './kata.ts';

export interface Track<K extends Kata = Kata> {
  id: TrackId;
  title: string;
  /** Each comes after those that it builds on. Variants are left out. */
  katas: K[];
}

export function groupByTrack<K extends Kata>(katas: readonly K[]): Track<K>[] {
  const depths = new Map<K, number>();
  function depthOf(kata: K): number {
    if (!depths.has(kata))
      depths.set(kata, Math.max(0, ...listPrerequisites(kata, katas).map((one) => depthOf(one) + 1)));
    return depths.get(kata)!;
  }
  return trackIds.map((id) => ({
    id,
    title: trackTitles[id],
    katas: katas.filter(({ track }) => track === id).toSorted((one, other) => depthOf(one) - depthOf(other)),
  }));
}

/** The katas that it helps to have solved before this one. */
export const listPrerequisites = <K extends Kata>({ sequelOf, buildsOn = [] }: Kata, katas: readonly K[]): K[] =>
  (sequelOf ? [sequelOf, ...buildsOn] : buildsOn)
    .map((slug) => katas.find((kata) => kata.slug === slug))
    .filter((kata) => kata !== undefined);

/** A variant's track is its kata's. Undefined for an own kata. */
export const findTrackId = ({ track, variantOf }: Kata, katas: readonly Kata[]): TrackId | undefined =>
  track ?? katas.find(({ slug }) => slug === variantOf)?.track;
