/** A short fingerprint of everything that a cohort's page and its exams' rooms show. They change only if it does. */
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { examPulse } from '#domain/work/exam/room.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Inactivity makes a learner stuck but triggers no event, so the page checks for it at this interval. */
const silenceMs = minuteMs;

/** The pulse changes at that interval anyway, so it need not count submissions that are older than this. */
const recentMs = 10 * minuteMs;

interface Counts {
  /** The cohort's members and their roles. */
  members: string;
  /** Covers only learners who share their work. For the others, even a count would reveal that they are submitting. */
  judged: number;
  attempts: number;
  /** The open attempts, with their deadlines. */
  open: string;
  writings: number;
  reviews: number;
  /** The requests for help that wait, with the time of the newest. */
  requests: string;
  /** The entries in its log, which has every adjustment, change of the course or roster, departure and return. */
  changes: number;
  exams: string;
}

/**
 * Returns the cohort's pulse, or null unless the actor manages it. This runs every second while a class works, so it
 * only counts index entries. That is enough because rows are only ever added, or erased with a member.
 */
export async function selectOptionalPulse(actor: Actor, cohortId: string): Promise<string | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return null;
  if (cohort.archived) return 'archived';
  const tick = Math.floor(now().getTime() / silenceMs);
  const since = new Date(tick * silenceMs - recentMs);
  const [counts] = await database().$queryRaw<Counts[]>`
    with member as (select "accountId", role, "sharesSince" from "Membership" where "cohortId" = ${cohortId}::uuid and "leftAt" is null),
      learner as (select "accountId" from member where role = 'learner'),
      sharing as (select "accountId" from member where role = 'learner' and "sharesSince" is not null)
    select
      (select count(*) || '/' || count("sharesSince") || '/' || count(*) filter (where role = 'learner') from member) as members,
      (select count(*) from "Submission" join sharing using ("accountId")
          where state in ('queued', 'running', 'done') and "createdAt" >= ${since})::int
        - (select count(*) from "Submission" join sharing using ("accountId") where state in ('queued', 'running'))::int as judged,
      (select count(*)::int from "Attempt" join learner using ("accountId")) as attempts,
      (select count(*) || '/' || coalesce(sum(extract(epoch from "deadlineAt")), 0)
        from "Attempt" join learner using ("accountId") where "endedAt" is null) as open,
      (select count(*)::int from "Writing" join learner using ("accountId")) as writings,
      (select count(*)::int from "Review" r join "Writing" w on w.id = r."writingId" join learner using ("accountId")) as reviews,
      (select count(*) || '/' || coalesce(max(extract(epoch from "waitingSince")), 0)
        from "Conversation" where "cohortId" = ${cohortId}::uuid and "waitingSince" is not null) as requests,
      (select count(*)::int from "Change" where "cohortId" = ${cohortId}::uuid) as changes,
      ${examPulse(asCohort(cohortId), since, now().getTime())} as exams`;
  return [...Object.values(counts!), tick].join(' ');
}

/** The number of members, with which a pulse begins. */
export const membersIn = (pulse: string): number => Number.parseInt(pulse) || 0;
