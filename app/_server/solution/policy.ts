/** Who may see a kata's own solutions. */
import { isGivenUp } from '#content/standing/evidence.ts';
import type { AttemptItem, WorkItem, SubmissionItem } from '#content/standing/work.ts';
import { onlyTeaches, type Place } from '../cohort/own-memberships.ts';
import { examBehind, hidingOf, type Hiding } from '../visibility/policy.ts';

export type SolutionAccess =
  /** `pass` is the latest one. An instructor may have none. */
  | { kind: 'shown'; pass: SubmissionItem | null }
  | { kind: 'attempt-open'; attempt: AttemptItem }
  | { kind: 'not-passed' }
  /** `exam` is the kata of the exam that closes them. */
  | { kind: 'exam'; exam: string };

/** An instructor of an open cohort needs no pass, unless they also learn in one, where a pass may earn them credit. */
export const needsNoPass = (places: readonly Place[]): boolean => onlyTeaches(places).length > 0;

/**
 * Any pass of the whole kata unlocks the solutions, even in practice or overtime, unless its attempt was given up. A
 * timed or from-memory attempt hides them from everyone until its row says that it has ended, so a last-moment grant
 * of time finds nothing revealed. `work` is oldest first. Without `places`, only a pass counts. An exam closes
 * them whatever else holds, but an instructor's trial of one does not.
 */
export function accessToSolutions(
  kata: string,
  { attempts, work }: { attempts: readonly AttemptItem[]; work: readonly WorkItem[] },
  places: readonly Place[] = [],
  hidings: readonly Hiding[] = [],
): SolutionAccess {
  const hiding = hidingOf(hidings, kata);
  const exam = hiding && examBehind(hiding);
  if (exam) return { kind: 'exam', exam };
  const trials = hidings.flatMap((one) => (one.kind === 'trial' ? one.attempt : []));
  const attempt = attempts.find(
    (one) => one.kata === kata && one.mode !== 'practice' && one.end === null && !trials.includes(one.id),
  );
  if (attempt) return { kind: 'attempt-open', attempt };
  const pass = passesOf(kata, work).findLast(({ part }) => part === null) ?? null;
  return pass || needsNoPass(places) ? { kind: 'shown', pass } : { kind: 'not-passed' };
}

/** The passes whose attempt was not given up. */
export const passesOf = (kata: string, work: readonly WorkItem[]): SubmissionItem[] =>
  work.filter(
    (item): item is SubmissionItem =>
      item.kind === 'submission' && item.kata === kata && item.outcome === 'passed' && !isGivenUp(item.attempt),
  );
