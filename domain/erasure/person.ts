/** Finds the addresses under which a person appears in rows that do not point at their account. */
import { Prisma } from '#prisma/generated/client.ts';
import { courseIssuer, issuerOf } from '../platform/identity.ts';

export interface Person {
  id: string;
  /** Of their account, invitations, sign-ons and recent confirmed mail, unless another account now has the address. */
  addresses: string[];
  /** Those, and what a roster had before it changed. That may be a stranger's, so only the change log loses it. */
  spellings: string[];
  /** Their roster entries: accepted, unused or already removed. */
  invitations: string[];
}

/** Their places on class lists, also in courses where they have never clicked. */
export const listedAs = (id: string): Prisma.Sql => Prisma.sql`
  select learner.id from "Identity" identity join "PlatformCourse" course on identity.issuer = ${courseIssuer}
  join "PlatformLearner" learner on learner."courseId" = course.id and learner.subject = identity.subject
  where identity."accountId" = ${id}::uuid`;

const inUse = Prisma.sql`select email from "Account" union all select email from "Invitation"`;

/** `known`: the invitations that an earlier erasure deleted. In a restored backup, nothing else may lead to them. */
export async function selectPerson(reading: Prisma.TransactionClient, id: string, known?: string[]): Promise<Person> {
  const rows = await reading.$queryRaw<{ email: string; own: boolean }[]>`
    with recursive own as (
      select email from "Account" where id = ${id}::uuid
      union select email from "Invitation"
        where "accountId" = ${id}::uuid or ("accountId" is null and id = any(${known ?? []}::uuid[]))
      union select lower(email) from "Identity" where "accountId" = ${id}::uuid and email is not null
        and not starts_with(issuer, ${issuerOf('')})
      union select email from "Mail" where "accountId" = ${id}::uuid and kind not in ('confirmation', 'test')
      except select email from "Account" where id <> ${id}::uuid
    ), spelling as (
      select email from own
      union
      select value from "Change", jsonb_each_text(detail)
      where "aboutId" = ${id}::uuid and kind like 'invitation-%' and value like '%@%' and value not in (${inUse})
      union
      select detail->>'from' from "Change" join spelling on kind = 'invitation-corrected' and detail->>'to' = email
      where detail->>'from' not in (${inUse})
    )
    select email, email in (select email from own) as own from spelling order by email`;
  const addresses = rows.filter(({ own }) => own).map(({ email }) => email);
  // Nobody previews a repeat, and its backup may hold a borrowed link or a mistyped address that was mended since.
  const isMeant = known
    ? Prisma.sql`id = any(${known}::uuid[]) or email in (select email from "Account" where id = ${id}::uuid)`
    : Prisma.sql`email = any(${addresses}::text[])`;
  const invitations = await reading.$queryRaw<{ id: string }[]>`
    select id::text from "Invitation" where "accountId" = ${id}::uuid or ("accountId" is null and (${isMeant}))
    union
    select id::text from "Invitation" where "accountId" is null
      and id in (select "invitationId" from "PlatformLearner" where id in (${listedAs(id)}))
    union
    select detail->>'id' from "Change" where kind = 'invitation-removed' and detail->>'id' is not null
      and ("aboutId" = ${id}::uuid or detail->>'email' = any(${addresses}::text[]))`;
  return { id, addresses, spellings: rows.map(({ email }) => email), invitations: invitations.map((one) => one.id) };
}
