/** When a text's writer first saw its key. Grades and pages share this one definition. */
import { Prisma } from '#prisma/generated/client.ts';

/**
 * For the analysis or argument `w`. Null if they have not seen it, and for a sentence. Earlier versions of the site kept
 * no note, but a writer who assessed a text had its key beside it, unless the incident was not one of the catalogue's.
 * It reads only tables that `readVersions` covers, and a column that never changes.
 */
export const keySeenAt = Prisma.sql`(
  select min(least(shown."keyShownAt", (
    select min(own."createdAt") from "Writing" assessed join "Review" own on own."writingId" = assessed.id
    where assessed."attemptId" = shown.id and own."selfAssessed" and coalesce(shown.incident, '') !~ '^(own|personal)-')))
  from "Attempt" shown
  where w.kind::text <> 'explanation' and shown."accountId" = w."accountId" and shown.kata = w.kata
    and (shown.incident is not distinct from w.incident or w.incident like 'own-%' and shown.incident like 'own-%' and exists (
      select from "OwnIncident" one join "OwnIncident" copy using ("keyId")
      where 'own-' || one.id = w.incident and 'own-' || copy.id = shown.incident)))`;
