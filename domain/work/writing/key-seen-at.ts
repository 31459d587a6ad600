/** When a text's writer first saw its key. Grades and pages share this one definition. */
import { Prisma } from '#prisma/generated/client.ts';

const shownAt = Prisma.sql`(
  select min(shown."keyShownAt") from "Attempt" shown
  where shown."accountId" = w."accountId" and shown.kata = w.kata and shown."keyShownAt" is not null
    and (shown.incident is not distinct from w.incident or w.incident like 'own-%' and shown.incident like 'own-%' and exists (
      select from "OwnIncident" one join "OwnIncident" copy using ("keyId")
      where 'own-' || one.id = w.incident and 'own-' || copy.id = shown.incident)))`;

/**
 * Earlier versions of the site kept no note, but a writer who assessed a text had its key beside it, unless the incident
 * was not one of the catalogue's. Few texts have an earlier one, so this seldom reads a review.
 */
const assessedAt = Prisma.sql`(
  select min((select min("createdAt") from "Review" where "writingId" = assessed.id and "selfAssessed"))
  from "Writing" assessed
  where assessed."accountId" = w."accountId" and assessed.kind = w.kind and assessed.kata = w.kata
    and assessed."createdAt" < w."createdAt" and assessed.incident is not distinct from w.incident
    and coalesce(assessed.incident, '') !~ '^(own|personal)-')`;

/**
 * For the analysis or argument `w`, from the attempts and the texts before it. Null if they have not seen it, and for a
 * sentence. It reads only tables that `readVersions` covers, and a column that never changes.
 */
export const keySeenAt = Prisma.sql`(case when w.kind <> 'explanation' then least(${shownAt}, ${assessedAt}) end)`;
