/**
 * What a new cohort still needs before its first day. It is computed from the records, so nobody ticks anything off.
 */
import { storedZone } from '../assignment/time-zone.ts';
import { database } from '../database.ts';
import { countInvitations } from '../roster/queries.ts';

export interface FirstSteps {
  timeZone: string;
  /** How many katas have an opening or a due date. */
  dated: number;
  /** How many people have a personal link, and how many of them have joined. */
  invited: number;
  joined: number;
  /** An instructor of this cohort has started a kata as a learner would. */
  tried: boolean;
}

/** The caller must have checked that the actor manages the cohort. */
export async function selectFirstSteps(cohortId: string): Promise<FirstSteps> {
  const [{ timeZone, _count }, invitations, attempt] = await Promise.all([
    database().cohort.findUniqueOrThrow({
      where: { id: cohortId },
      select: { timeZone: true, _count: { select: { assignments: true } } },
    }),
    countInvitations(cohortId),
    database().attempt.findFirst({
      where: { account: { memberships: { some: { cohortId, role: 'instructor', leftAt: null } } } },
      select: { id: true },
    }),
  ]);
  return { timeZone: storedZone(timeZone), dated: _count.assignments, ...invitations, tried: attempt !== null };
}
