/**
 * What a track's record states as of its creation: each kata, with the work that solved it. It copies the titles, so it
 * stays true when the track changes. Pure.
 */
import { z } from 'zod';
import type { Track } from '#content/kata-definition/tracks.ts';
import { analysesOf, attemptsOf, isWhole } from '#content/standing/evidence.ts';
import { isSuccess } from '#content/standing/family-marks.ts';
import type { AnalysisEvidence, AttemptEvidence } from '#content/standing/standing.ts';
import type { WorkItem } from '#content/standing/work.ts';
import type { TextHashes } from '#domain/work/standing/learner-work.ts';
import { entrySchema, isInTime, recordEntry } from './snapshot.ts';

const solvedKata = z.object({
  title: z.string(),
  summary: z.string(),
  /** The work that solved the whole kata, and then perhaps a pass of a part from memory. */
  entries: z.array(entrySchema),
  /** Set if the accepted analysis is not its attempt's first. A revision has no deadline. */
  revised: z.literal(true).optional(),
  /** Set if its writer had seen the key by then. */
  afterKey: z.literal(true).optional(),
});

export const trackSnapshotSchema = z.object({ title: z.string(), katas: z.array(solvedKata) });

export type TrackSnapshot = z.infer<typeof trackSnapshotSchema>;
export type SolvedKata = z.infer<typeof solvedKata>;

type Solution = AttemptEvidence | AnalysisEvidence;

/** Returns null unless each kata is solved as a whole. Neither a variant nor a part stands in for its kata. */
export function trackSnapshot(track: Track, work: readonly WorkItem[], hashes: TextHashes): TrackSnapshot | null {
  const katas = track.katas.flatMap(({ slug, title, summary }): SolvedKata[] => {
    const solutions = bestFirst(work, slug);
    const whole = solutions.find(isWhole);
    if (!whole) return [];
    const part = solutions.find((one) => !isWhole(one) && isInTime(one));
    const entries = (part ? [whole, part] : [whole]).map((one) => recordEntry(one, hashes));
    return [{ title, summary, entries, ...(whole.kind === 'analysis' && howWritten(whole)) }];
  });
  return katas.length === track.katas.length ? { title: track.title, katas } : null;
}

const howWritten = ({ writing, usedMs }: AnalysisEvidence): Pick<SolvedKata, 'revised' | 'afterKey'> => ({
  ...(writing.usedMs !== usedMs && { revised: true }),
  ...(writing.afterKey && { afterKey: true }),
});

/** Work in time comes first, then work that was recalled or that an instructor accepted, then the earliest. */
function bestFirst(work: readonly WorkItem[], kata: string): Solution[] {
  const isStronger = (one: Solution): boolean =>
    one.kind === 'attempt'
      ? one.attempt.mode === 'from-memory'
      : one.writing.review.kind === 'accepted' && one.writing.review.by.kind === 'instructor';
  const rank = (one: Solution): number => 2 * Number(isInTime(one)) + Number(isStronger(one));
  return [...attemptsOf(work, kata), ...analysesOf(work, kata)]
    .filter((one) => isSuccess(one.kind === 'attempt' ? one.submission : one.writing))
    .toSorted((one, other) => rank(other) - rank(one) || one.attempt.number - other.attempt.number);
}
