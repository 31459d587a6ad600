/** Chooses a kata that a learner has yet to solve, by the map's tracks, and says why. Pure. */
import { withAnd } from '#contract/text/lists.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { listPrerequisites, findTrackId } from '../kata-definition/tracks.ts';
import { isGivenUp } from './evidence.ts';
import { isSolved, isSuccess } from './family-marks.ts';
import { wayInto } from './next-best-step.ts';
import { awaitsWriter, type NextBestStep, type PlannedKata } from './standing.ts';
import { trackProgress, type TrackProgress } from './track-progress.ts';
import type { AttemptItem, WorkItem } from './work.ts';

export interface Done {
  /** Oldest first. */
  work: readonly WorkItem[];
  attempts: readonly AttemptItem[];
}

/** A course's own katas are among the needed steps, or else are not asked for. */
export const isOpen = ({ isLocked, own }: PlannedKata): boolean => !isLocked && !own;

/** A learner cannot get further with an analysis that awaits an instructor. */
const takesWork = (kata: PlannedKata, { work }: Done): boolean =>
  isOpen(kata) &&
  !work.some(
    (item) =>
      item.kata === kata.slug && item.kind === 'analysis' && item.review.kind === 'waiting' && !awaitsWriter(item),
  );

/** Goes on with the kata that the learner has begun, or else with its track. Null once that is finished. */
export function stepInTrack(done: Done, katas: readonly PlannedKata[]): NextBestStep | null {
  const latest = learntLast(done, katas);
  if (!latest) return null;
  if (takesWork(latest, done) && !isSolved(done.work, latest.slug)) return stepInto(latest, 'You have begun it.');
  const track = trackProgress(done.work, katas).find(({ id }) => id === findTrackId(latest, katas))!;
  const kata = readiest(track, done, katas);
  return kata ? stepIntoNew(kata, done, katas) : null;
}

/** Leads into the first unfinished track, and after the last to a variant. Null if nothing is left. */
export function stepOnMap(done: Done, katas: readonly PlannedKata[]): NextBestStep | null {
  const [kata] = trackProgress(done.work, katas).flatMap((track) => readiest(track, done, katas) ?? []);
  if (kata) return stepIntoNew(kata, done, katas);
  const variant = katas.find((one) => one.variantOf && isOpen(one) && !isSolved(done.work, one.slug));
  return variant ? stepInto(variant, 'It is a problem that you know, on a real service.') : null;
}

/** Takes a kata that has a track. The text says where it stands there, and what it builds on. */
export function stepIntoNew(kata: Kata, { work }: Done, katas: readonly Kata[], also = ''): NextBestStep {
  const { title, katas: all, left } = trackProgress(work, katas).find(({ id }) => id === kata.track)!;
  if (isSolved(work, kata.slug))
    return stepInto(kata, `You have solved a part, and the track “${title}” needs all of it.`);
  const verb = all.indexOf(kata) === 0 ? 'is the first in' : left.length < all.length ? 'comes next in' : 'belongs to';
  const prerequisites = listPrerequisites(kata, katas);
  const missing = prerequisites.filter(({ slug }) => !isSolved(work, slug));
  const advice =
    missing.length > 0
      ? `You may want to solve ${titles(missing)} first.`
      : prerequisites.length > 0 && `It builds on ${titles(prerequisites)}.`;
  return stepInto(kata, [`It ${verb} the track “${title}”.`, advice, also].filter(Boolean).join(' '));
}

const titles = (katas: readonly Kata[]): string => withAnd(katas.map(({ title }) => `“${title}”`));

const stepInto = (kata: Kata, why: string): NextBestStep => ({
  kind: 'begin',
  kata: kata.slug,
  title: kata.title,
  text: `${kata.summary} ${why}`,
  ...wayInto(kata, 'practice'),
});

/** The kata of ours with the newest work up to its first pass. A later repeat leaves the learner in their track. */
function learntLast({ work, attempts }: Done, katas: readonly PlannedKata[]): PlannedKata | undefined {
  const moments = [
    ...attempts.map((attempt) => ({ kata: attempt.kata, at: attempt.startedAt, attempt })),
    ...work,
  ].filter(({ attempt }) => !attempt || !isGivenUp(attempt));
  const solvedAt = new Map(
    work
      .filter(isSuccess)
      .toReversed()
      .map(({ kata, at }) => [kata, at]),
  );
  const ours = new Map(katas.filter(({ own }) => !own).map((kata) => [kata.slug, kata]));
  const learning = moments.filter(({ kata, at }) => ours.has(kata) && at <= (solvedAt.get(kata) ?? at));
  const newest = learning.toSorted((one, other) => one.at.getTime() - other.at.getTime()).at(-1);
  return newest && ours.get(newest.kata);
}

/** The track's first open kata whose prerequisites are solved. They only advise, so otherwise its first open one. */
function readiest({ left }: TrackProgress<PlannedKata>, done: Done, katas: readonly Kata[]): Kata | undefined {
  const open = left.filter((kata) => takesWork(kata, done));
  return open.find((kata) => listPrerequisites(kata, katas).every(({ slug }) => isSolved(done.work, slug))) ?? open[0];
}
