/**
 * What a completion record states as of its creation: the requirements, each with just enough evidence to meet it. It
 * also checks whether the stored work still supports that. Pure.
 */
import { z } from 'zod';
import { sufficientEvidence } from '#content/standing/demands.ts';
import { isGivenUp } from '#content/standing/evidence.ts';
import type { AnalysisEvidence, AttemptEvidence, Evidence, Standing } from '#content/standing/standing.ts';
import type { SubmissionItem, WorkItem, WritingItem } from '#content/standing/work.ts';
import { modes } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { TextHashes } from '#domain/work/standing/learner-work.ts';
import { zoneOffsetsMinutes } from '#domain/zone-offsets.ts';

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

/**
 * Set if the work was in time. A record of completion lists no other, so an entry there that lacks it is from an earlier
 * version, and goes on showing the time used.
 */
const withinLimit = z.literal(true).optional();

export const entrySchema = z.discriminatedUnion('kind', [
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
  requirements: z.array(z.object({ number: z.int(), sentence: z.string(), entries: z.array(entrySchema) })),
});

export type Snapshot = z.infer<typeof snapshotSchema>;
export type RecordEntry = z.infer<typeof entrySchema>;
export type RecordWriting = z.infer<typeof writing>;

/** Returns null unless every requirement is met. Throws if a writing has no hash. */
export function recordSnapshot(standing: Standing, hashes: TextHashes): Snapshot | null {
  if (standing.requirements.some(({ state }) => state !== 'met')) return null;
  return {
    requirements: standing.requirements.map((one) => ({
      number: one.requirement.number,
      sentence: one.requirement.sentence,
      entries: sufficientEvidence(one).map((evidence) => recordEntry(evidence, hashes)),
    })),
  };
}

/** For a pass or an accepted analysis. A second analysis of one incident does not count, but was in time. */
export const isInTime = ({ counting }: Evidence): boolean =>
  counting.kind !== 'does-not-count' || counting.why === 'same-incident';

/** Throws if a writing has no hash. */
export function recordEntry(evidence: Evidence, hashes: TextHashes): RecordEntry {
  const inTime = isInTime(evidence) && { withinLimit: true as const };
  switch (evidence.kind) {
    case 'attempt': {
      const { submission, argument } = evidence;
      return {
        kind: 'attempt',
        kata: submission.kata,
        attempt: recordAttempt(evidence),
        submission: submission.id,
        at: submission.at.toISOString(),
        usedMs: submission.usedMs,
        ...inTime,
        language: submission.language,
        ...(submission.part !== null && { part: submission.part }),
        suite: submission.suite!,
        traceHash: submission.traceHash!,
        argument: argument && recordWriting(argument, hashes),
      };
    }
    case 'analysis': {
      const { incident, usedMs } = evidence;
      const about = { kata: evidence.writing.kata, incident, usedMs, attempt: recordAttempt(evidence) };
      return { kind: 'analysis', ...about, ...inTime, writing: recordWriting(evidence.writing, hashes) };
    }
    case 'explanation':
      return { kind: 'explanation', kata: evidence.kata, writing: recordWriting(evidence.writing!, hashes) };
  }
}

const recordAttempt = ({ attempt: { id, number, mode } }: AttemptEvidence | AnalysisEvidence) => ({ id, number, mode });

function recordWriting({ id, at, words, review }: WritingItem, hashes: TextHashes): RecordWriting {
  const hash = hashes.get(id);
  if (hash === undefined) throw new RangeError(`no hash for written work ${id}`);
  const accepted =
    review.kind === 'accepted'
      ? { at: review.at.toISOString(), by: review.by.kind === 'instructor' ? review.by.name! : null }
      : null;
  return { id, at: at.toISOString(), words, hash, accepted };
}

export type EntryCheck =
  /** The work is unchanged and still counts. */
  | 'holds'
  /** The work exists but has changed: it was regraded, given up, or is no longer accepted. */
  | 'differs'
  | 'not-found';

/** `work` is all of the learner's work, and `hashes` are their texts' current hashes. */
export function checkEntry(entry: RecordEntry, work: readonly WorkItem[], hashes: TextHashes): EntryCheck {
  switch (entry.kind) {
    case 'attempt': {
      const code = checkSubmission(entry, work);
      return entry.argument === null ? code : worse(code, checkWriting(entry.argument, work, hashes));
    }
    case 'analysis':
    case 'explanation':
      return checkWriting(entry.writing, work, hashes);
  }
}

function checkSubmission(entry: Extract<RecordEntry, { kind: 'attempt' }>, work: readonly WorkItem[]): EntryCheck {
  const found = work.find((item): item is SubmissionItem => item.kind === 'submission' && item.id === entry.submission);
  if (found === undefined) return 'not-found';
  const holds =
    found.outcome === 'passed' &&
    // A record can be created while the attempt is still open.
    !isGivenUp(found.attempt) &&
    found.kata === entry.kata &&
    found.attempt.id === entry.attempt.id &&
    found.attempt.mode === entry.attempt.mode &&
    isSameButForZone(found.at, new Date(entry.at)) &&
    found.suite === entry.suite &&
    found.traceHash === entry.traceHash;
  return holds ? 'holds' : 'differs';
}

const isSameButForZone = (one: Date, other: Date): boolean =>
  zoneOffsetsMinutes.includes((one.getTime() - other.getTime()) / minuteMs);

function checkWriting(writing: RecordWriting, work: readonly WorkItem[], hashes: TextHashes): EntryCheck {
  const found = work.find((item): item is WritingItem => item.kind !== 'submission' && item.id === writing.id);
  if (found === undefined) return 'not-found';
  return isStillAccepted(writing, found) && hashes.get(writing.id) === writing.hash ? 'holds' : 'differs';
}

/** If an instructor takes back their acceptance, the writer's own cannot support a record that names the instructor. */
const isStillAccepted = ({ accepted }: RecordWriting, { review }: WritingItem): boolean =>
  accepted === null || (review.kind === 'accepted' && (accepted.by === null || review.by.kind === 'instructor'));

const worse = (one: EntryCheck, other: EntryCheck): EntryCheck =>
  one === 'not-found' || other === 'not-found' ? 'not-found' : one === 'differs' ? one : other;
