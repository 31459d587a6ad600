/** Writes a roster's invitations, in one statement for all rows. With 2,000, Prisma would hold up the site. */
import type { Details } from '#contract/roster/details.ts';
import type { Prisma } from '#prisma/generated/client.ts';

export type Kept = Details & { name: string; email: string };
export type Made = Kept & { code: string; invitedAt: Date; accountId?: string; joinedAt?: Date; unlistedAt?: Date };
export type Updated = Kept & { id: string };

export async function insertInvitations(
  transaction: Prisma.TransactionClient,
  cohortId: string,
  made: readonly Made[],
) {
  await transaction.$executeRaw`
    insert into "Invitation"
      (id, "cohortId", name, email, "studentId", username, section, code, "invitedAt", "accountId", "joinedAt",
        "unlistedAt")
    select gen_random_uuid(), ${cohortId}::uuid, given.* from json_to_recordset(${JSON.stringify(made)}::json)
      as given(name text, email text, "studentId" text, username text, section text, code text, "invitedAt" timestamptz,
        "accountId" uuid, "joinedAt" timestamptz, "unlistedAt" timestamptz)`;
}

/** Also puts these people back on the list. */
export async function updateInvitations(transaction: Prisma.TransactionClient, rows: readonly Updated[]) {
  await transaction.$executeRaw`
    update "Invitation" invitation
    set name = given.name, email = given.email, "studentId" = given."studentId", username = given.username,
      section = given.section, "unlistedAt" = null
    from json_to_recordset(${JSON.stringify(rows)}::json)
      as given(id uuid, name text, email text, "studentId" text, username text, section text)
    where invitation.id = given.id`;
}
