/** Lists a cohort's open attempts so that instructors can grant extra time. */
import { cache } from 'react';
import type { Mode } from '../../../contract/attempt.ts';
import type { Actor } from '../account/actor.ts';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { modeOf } from '../../../records/attempt/mode.ts';
import { isAtWork } from '../../../records/attempt/state.ts';
import { selectOptionalCohort } from './queries.ts';

export type AtWork = {
  attempt: string;
  accountId: string;
  kata: string;
  incident: string | null;
  mode: Mode;
  startedAt: Date;
  /** Null for a practice attempt. */
  deadlineAt: Date | null;
  minutesGranted: number;
};

/** Most recently started first. Empty if the actor does not manage the cohort or it is archived. Read once per page. */
export const listAtWork = cache(async (actor: Actor, cohortId: string): Promise<AtWork[]> => {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return [];
  const learners = cohort.members.filter(({ role, removed }) => role === 'learner' && !removed).map(({ id }) => id);
  const rows = await database().attempt.findMany({
    where: { accountId: { in: learners }, endedAt: null },
    include: {
      grants: { select: { minutes: true } },
      drafts: { orderBy: { revision: 'desc' }, take: 1, select: { savedAt: true } },
    },
    orderBy: [{ startedAt: 'desc' }, { id: 'desc' }],
  });
  const time = now();
  return rows
    .filter((row) => isAtWork(row, row.drafts[0]?.savedAt ?? null, time))
    .map(({ id, accountId, kata, incident, mode, startedAt, deadlineAt, grants }) => ({
      attempt: id,
      accountId,
      kata,
      incident,
      mode: modeOf(mode),
      startedAt,
      deadlineAt,
      minutesGranted: grants.reduce((sum, { minutes }) => sum + minutes, 0),
    }));
});
