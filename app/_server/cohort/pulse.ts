/** One short text for all that a cohort's page shows: as long as it stays the same, so does the page. */
import { z } from 'zod';
import type { Actor } from '../account/actor.ts';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { mayManageCohort } from './policy.ts';

/** Some reasons for being stuck are silences, of which nothing tells: the page looks for them as often as this. */
const silenceMs = 60_000;

interface Counts {
  /** Who is in it, and who instructs. */
  members: string;
  /** Of those who share their work: of the others not even a count may tell that they submit. */
  judged: number;
  attempts: number;
  /** Attempts that are open, with their deadlines. */
  open: string;
  writings: number;
  reviews: number;
}

/**
 * The pulse of a cohort that this actor manages; null where there is none. Asked for every second while a class works, so it only counts
 * what indexes hold: records are only ever added to.
 */
export async function selectOptionalPulse(actor: Actor, cohortId: string): Promise<string | null> {
  if (!z.uuid().safeParse(cohortId).success) return null;
  const membership = { where: { accountId: actor.id, leftAt: null }, select: { role: true } };
  const cohort = await database().cohort.findUnique({
    where: { id: cohortId },
    select: { archivedAt: true, memberships: membership },
  });
  if (cohort === null || mayManageCohort(actor, cohort.memberships[0]?.role ?? null).kind === 'denied') return null;
  if (cohort.archivedAt !== null) return 'archived';
  const [counts] = await database().$queryRaw<Counts[]>`
    with member as (select "accountId", role, "sharesSince" from "Membership" where "cohortId" = ${cohortId}::uuid and "leftAt" is null),
      learner as (select "accountId" from member where role = 'learner'),
      sharing as (select "accountId" from member where role = 'learner' and "sharesSince" is not null)
    select
      (select count(*) || '/' || count("sharesSince") || '/' || count(*) filter (where role = 'learner') from member) as members,
      (select count(*) from "Submission" join sharing using ("accountId"))::int
        - (select count(*) from "Submission" join sharing using ("accountId") where state in ('queued', 'running'))::int as judged,
      (select count(*)::int from "Attempt" join learner using ("accountId")) as attempts,
      (select count(*) || '/' || coalesce(sum(extract(epoch from "deadlineAt")), 0)
        from "Attempt" join learner using ("accountId") where "endedAt" is null) as open,
      (select count(*)::int from "Writing" join learner using ("accountId")) as writings,
      (select count(*)::int from "Review" r join "Writing" w on w.id = r."writingId" join learner using ("accountId")) as reviews`;
  return [...Object.values(counts!), Math.floor(now().getTime() / silenceMs)].join(' ');
}
