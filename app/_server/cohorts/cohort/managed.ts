/** The little that a cohort's subpages need to know about it, for its managers. */
import { isUuid } from '#domain/uuid.ts';
import { sharingIds } from '#domain/work/access/sharing.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayLeadCohort, mayManageCohort } from './policy.ts';

export interface ManagedCohort {
  id: string;
  name: string;
  archived: boolean;
  /** False for an assistant. */
  leads: boolean;
}

export interface SharingLearner {
  id: string;
  name: string;
}

/** Returns null unless the cohort exists and the actor manages it. */
export async function selectManagedCohort(actor: Actor, id: string): Promise<ManagedCohort | null> {
  if (!isUuid(id)) return null;
  const cohort = await database().cohort.findUnique({
    where: { id },
    select: {
      name: true,
      archivedAt: true,
      memberships: { where: { accountId: actor.id, leftAt: null }, select: { role: true, assistant: true } },
    },
  });
  if (cohort === null || mayManageCohort(actor, cohort.memberships[0]?.role ?? null).kind === 'denied') return null;
  const leads = mayLeadCohort(actor, cohort.memberships[0]).kind === 'allowed';
  return { id, name: cohort.name, archived: cohort.archivedAt !== null, leads };
}

/** Why the actor may not change the cohort's course or staff. Null if they may. */
export async function refusalToLead(actor: Actor, id: string): Promise<Refused | null> {
  const cohort = await selectManagedCohort(actor, id);
  if (cohort === null) return refused(missing.cohort);
  const decision = mayLeadCohort(actor, { role: 'instructor', assistant: !cohort.leads });
  return decision.kind === 'denied' ? refused(decision.message) : null;
}

/** Lists the learners who share their work here, by name, without removed accounts. Empty in an archived cohort. */
export const listSharing = ({ id }: ManagedCohort): Promise<SharingLearner[]> =>
  database().$queryRaw`select id, name from "Account" where id in (${sharingIds(asCohort(id))}) order by name, id`;
