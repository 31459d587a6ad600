import type { Attempt } from '#prisma/generated/client.ts';

export type ExamKind = 'exam' | 'resit' | 'trial';

/** Undefined for an ordinary attempt. */
export function examKindOf({ examCohortId, sitting }: Pick<Attempt, 'examCohortId' | 'sitting'>): ExamKind | undefined {
  if (examCohortId === null) return undefined;
  if (sitting === null) return 'trial';
  return sitting === 1 ? 'exam' : 'resit';
}
