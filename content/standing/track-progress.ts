/** How far a learner is in each track. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { groupByTrack, type Track } from '../kata-definition/tracks.ts';
import { isSuccess } from './family-marks.ts';
import type { WorkItem } from './work.ts';

export interface TrackProgress<K extends Kata = Kata> extends Track<K> {
  /** The katas that are not solved yet, with or without a clock. The track is finished if there are none. */
  left: K[];
}

/** A pass of only a part does not finish a track, because its record says that each kata was solved. */
export function trackProgress<K extends Kata>(work: readonly WorkItem[], katas: readonly K[]): TrackProgress<K>[] {
  const whole = work.filter((item) => isSuccess(item) && (item.kind !== 'submission' || item.part === null));
  const solved = new Set(whole.map(({ kata }) => kata));
  return groupByTrack(katas).map((track) => ({ ...track, left: track.katas.filter(({ slug }) => !solved.has(slug)) }));
}
