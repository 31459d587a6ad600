/** When a learner was out of a cohort that they later rejoined. Only the change log remembers it. */
import type { ChangeKind } from '#domain/change/changes.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';

export interface Absence {
  /** Null if they left as an instructor, or before the site logged it. */
  leftAt: Date | null;
  rejoinedAt: Date;
}

const kinds: ChangeKind[] = ['learner-left', 'learner-dismissed', 'learner-rejoined'];

/** Oldest first. */
export async function listAbsences({ id, cohort }: LearnerPlace): Promise<Absence[]> {
  const changes = await database().change.findMany({
    where: { cohortId: cohort.id, aboutId: id, kind: { in: kinds } },
    orderBy: [{ at: 'asc' }, { id: 'asc' }],
    select: { kind: true, at: true },
  });
  return changes.flatMap(({ kind, at }, index) => {
    if (kind !== 'learner-rejoined') return [];
    const before = changes[index - 1];
    return { leftAt: before && before.kind !== 'learner-rejoined' ? before.at : null, rejoinedAt: at };
  });
}
