/** The invitations that wait for a user. Anyone can type a classmate's address, so only a confirmed one gets its link. */
import { onlyWayIn } from '#domain/platform/ways-in.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface OwnInvitation {
  /** The cohort's name. */
  cohort: string;
  code: string;
}

/** Newest first, in one statement. It leaves out a link that `mayAccept` would refuse. */
export const listOwnInvitations = ({ id }: Actor): Promise<OwnInvitation[]> => database().$select`
  select c.name as cohort, i.code
  from "Account" a
  join "Invitation" i on i.email = a.email and i."accountId" is null and i."unlistedAt" is null
  join "Cohort" c on c.id = i."cohortId" and c."closedAt" is null
  where a.id = ${id}::uuid and a."emailConfirmedAt" is not null and ${onlyWayIn} is null
    and not exists (select from "Membership" where "cohortId" = c.id and "accountId" = a.id and "leftAt" is null)
    and not exists (select from "Invitation" where "cohortId" = c.id and "accountId" = a.id and "unlistedAt" is null)
  order by i."invitedAt" desc, i.id`;
