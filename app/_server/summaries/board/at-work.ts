/** Lists a cohort's open attempts so that instructors can grant extra time. */
import { cache } from 'react';
import type { Mode } from '#contract/attempt/attempt.ts';
import { isAtWork } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export type AtWork = {
  attempt: string;
  accountId: string;
  name: string;
  kata: string;
  incident: string | null;
  mode: Mode;
  /** Null for a practice attempt. */
  deadlineAt: Date | null;
  minutesGranted: number;
  /** Whose exam it is, if it is a sitting. Only that cohort may extend it. */
  exam: 'here' | 'elsewhere' | null;
};

/** Earliest deadline first. Empty if the actor does not manage the cohort or it is archived. Read once per page. */
export const listAtWork = cache(async (actor: Actor, cohortId: string): Promise<AtWork[]> => {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return [];
  const rows = await database().$queryRaw<(AtWork & { startedAt: Date; savedAt: Date | null })[]>`
    select a.id as attempt, a."accountId", learner.name, a.kata, a.incident, a.mode::text, a."startedAt", a."deadlineAt",
      case when a.sitting is null then null when a."examCohortId" = m."cohortId" then 'here' else 'elsewhere' end as exam,
      (select coalesce(sum(minutes), 0)::int from "Grant" where "attemptId" = a.id) as "minutesGranted",
      (select "savedAt" from "Draft" where "attemptId" = a.id order by revision desc limit 1) as "savedAt"
    from "Attempt" a
    join "Membership" m on m."accountId" = a."accountId" and m.role = 'learner' and m."leftAt" is null
    join "Account" learner on learner.id = a."accountId" and learner."removedAt" is null
    where m."cohortId" = ${cohortId}::uuid and a."endedAt" is null
    order by a."deadlineAt" nulls last, a."startedAt" desc, a.id desc`;
  const time = now();
  return rows.flatMap(({ startedAt, savedAt, ...row }) =>
    isAtWork({ startedAt, deadlineAt: row.deadlineAt, endedAt: null }, savedAt, time) ? row : [],
  );
});
