/** How far a learner is in each track. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { tracksOf, type Track } from '../kata-definition/tracks.ts';
import { isSolved } from './family-steps.ts';
import type { WorkItem } from './work.ts';

export interface TrackProgress<K extends Kata = Kata> extends Track<K> {
  /** The katas that are not solved yet, with or without a clock. The track is finished if there are none. */
  left: K[];
}

export const trackProgress = <K extends Kata>(work: readonly WorkItem[], katas: readonly K[]): TrackProgress<K>[] =>
  tracksOf(katas).map((track) => ({ ...track, left: track.katas.filter(({ slug }) => !isSolved(work, slug)) }));
