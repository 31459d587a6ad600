/** Who may see a kata's own solutions. The rule has no exception for instructors or operators. */
import { isGivenUp } from '../../../content/standing/evidence.ts';
import type { AttemptRecord, StandingRecord, SubmissionRecord } from '../../../content/standing/standing-record.ts';

export type SolutionAccess =
  /** `pass` is the latest one. */
  { kind: 'shown'; pass: SubmissionRecord } | { kind: 'attempt-open'; attempt: AttemptRecord } | { kind: 'not-passed' };

/**
 * Any pass of the whole kata unlocks the solutions, even in practice or overtime, unless its attempt was given up. A
 * timed or from-memory attempt hides them until its row says that it has ended, so a last-moment grant of time finds
 * nothing revealed. `records` are oldest first.
 */
export function accessToSolutions(
  kata: string,
  { attempts, records }: { attempts: readonly AttemptRecord[]; records: readonly StandingRecord[] },
): SolutionAccess {
  const attempt = attempts.find((one) => one.kata === kata && one.mode !== 'practice' && one.end === null);
  if (attempt) return { kind: 'attempt-open', attempt };
  const pass = passesOf(kata, records).findLast(({ part }) => part === null);
  return pass ? { kind: 'shown', pass } : { kind: 'not-passed' };
}

/** The passes whose attempt was not given up. */
export const passesOf = (kata: string, records: readonly StandingRecord[]): SubmissionRecord[] =>
  records.filter(
    (record): record is SubmissionRecord =>
      record.kind === 'submission' && record.kata === kata && record.outcome === 'passed' && !isGivenUp(record.attempt),
  );
