/** What pages call an attempt at an exam. */
export type ExamKind = 'exam' | 'resit' | 'trial';

type StoredAttempt = { examCohortId: string | null; sitting: number | null };

/** Undefined for an ordinary attempt. */
export function examKindOf({ examCohortId, sitting }: StoredAttempt): ExamKind | undefined {
  if (examCohortId === null) return undefined;
  if (sitting === null) return 'trial';
  return sitting === 1 ? 'exam' : 'resit';
}
