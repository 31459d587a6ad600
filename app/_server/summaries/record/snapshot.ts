/** What a completion record states as of its creation: the requirements, each with just enough evidence to meet it. */
import { z } from 'zod';
import { sufficientEvidence } from '#content/standing/demands.ts';
import type { AnalysisEvidence, AttemptEvidence, Evidence, Standing } from '#content/standing/standing.ts';
import type { WritingItem } from '#content/standing/work.ts';
import { modes } from '#contract/attempt/attempt.ts';
import type { TextHashes } from '#domain/work/standing/learner-work.ts';

const mode = z.enum(modes);

const writing = z.object({
  id: z.uuid(),
  at: z.iso.datetime(),
  words: z.int(),
  /** SHA-256 of the text, as hex. */
  hash: z.string(),
  /** Null if no review was required. `by` is the instructor's name, or null for a self-assessment. */
  accepted: z.object({ at: z.iso.datetime(), by: z.string().nullable() }).nullable(),
});

const attempt = z.object({ id: z.uuid(), number: z.int(), mode });

/** Set in records that say "within the limit". Those from earlier versions show the time used, and stay as they are. */
const withinLimit = z.literal(true).optional();

const entry = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('attempt'),
    kata: z.string(),
    attempt,
    submission: z.uuid(),
    at: z.iso.datetime(),
    usedMs: z.number(),
    withinLimit,
    language: z.string(),
    /** Set if only this part of the kata was judged. */
    part: z.string().optional(),
    suite: z.string(),
    traceHash: z.string(),
    argument: writing.nullable(),
  }),
  z.object({
    kind: z.literal('analysis'),
    kata: z.string(),
    incident: z.string(),
    attempt,
    usedMs: z.number(),
    withinLimit,
    writing,
  }),
  z.object({ kind: z.literal('explanation'), kata: z.string(), writing }),
]);

/** Older records also store `pastedPercent`. Parsing drops it, because only instructors may see it. */
export const snapshotSchema = z.object({
  requirements: z.array(z.object({ number: z.int(), sentence: z.string(), entries: z.array(entry) })),
});

export type Snapshot = z.infer<typeof snapshotSchema>;
export type RecordEntry = z.infer<typeof entry>;
export type RecordWriting = z.infer<typeof writing>;

/** Returns null unless every requirement is met. Throws if a writing has no hash. */
export function snapshotOf(standing: Standing, hashes: TextHashes): Snapshot | null {
  if (standing.requirements.some(({ state }) => state !== 'met')) return null;
  return {
    requirements: standing.requirements.map((one) => ({
      number: one.requirement.number,
      sentence: one.requirement.sentence,
      entries: sufficientEvidence(one).map((evidence) => entryOf(evidence, hashes)),
    })),
  };
}

function entryOf(evidence: Evidence, hashes: TextHashes): RecordEntry {
  switch (evidence.kind) {
    case 'attempt': {
      const { submission, argument } = evidence;
      return {
        kind: 'attempt',
        kata: submission.kata,
        attempt: attemptOf(evidence),
        submission: submission.id,
        at: submission.at.toISOString(),
        usedMs: submission.usedMs,
        withinLimit: true,
        language: submission.language,
        ...(submission.part !== null && { part: submission.part }),
        suite: submission.suite!,
        traceHash: submission.traceHash!,
        argument: argument && writingOf(argument, hashes),
      };
    }
    case 'analysis': {
      const { incident, usedMs } = evidence;
      const about = { kata: evidence.writing.kata, incident, usedMs, attempt: attemptOf(evidence) };
      return { kind: 'analysis', ...about, withinLimit: true, writing: writingOf(evidence.writing, hashes) };
    }
    case 'explanation':
      return { kind: 'explanation', kata: evidence.kata, writing: writingOf(evidence.writing!, hashes) };
  }
}

const attemptOf = ({ attempt: { id, number, mode } }: AttemptEvidence | AnalysisEvidence) => ({ id, number, mode });

function writingOf({ id, at, words, review }: WritingItem, hashes: TextHashes): RecordWriting {
  const hash = hashes.get(id);
  if (hash === undefined) throw new RangeError(`no hash for written work ${id}`);
  const accepted =
    review.kind === 'accepted'
      ? { at: review.at.toISOString(), by: review.by.kind === 'instructor' ? review.by.name! : null }
      : null;
  return { id, at: at.toISOString(), words, hash, accepted };
}
