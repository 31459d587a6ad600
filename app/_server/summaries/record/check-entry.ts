/** Checks whether the stored work still supports an entry of a completion record. Pure. */
import { isGivenUp } from '#content/standing/evidence.ts';
import type { WorkItem, SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { TextHashes } from '#domain/work/standing/learner-work.ts';
import { zoneOffsetsMinutes } from '#domain/zone-offsets.ts';
import type { RecordEntry, RecordWriting } from './snapshot.ts';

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
