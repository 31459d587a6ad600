/**
 * A learner's record holds its reviewers' names as they were on the day. The text's id and the moment of its
 * acceptance tell whose a name is, so a former name goes and a namesake's stays.
 */
import { Prisma } from '#prisma/generated/client.ts';
import { zoneOffsetsMinutes } from '../zone-offsets.ts';
import { erasedName } from './erased-name.ts';

/** The texts that the reviewer accepted, in the "CompletionRecord" row at hand. */
const acceptedTexts = (reviewerId: string): Prisma.Sql => Prisma.sql`
  select w.id::text from "Writing" w join "Review" r on r."writingId" = w.id
  where w."accountId" = "CompletionRecord"."accountId" and r."reviewerId" = ${reviewerId}::uuid and not r."selfAssessed"
    and jsonb_path_exists(evidence, '$.** ? (@.id == $id && @.accepted.at == $at[*])', jsonb_build_object(
      'id', w.id, 'at', array(
        select to_char(r."createdAt" + minutes * interval '1 minute', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
        from unnest(${[...zoneOffsetsMinutes]}::int[]) as minutes)))`;

export const namesReviewer = (reviewerId: string): Prisma.Sql => Prisma.sql`exists (${acceptedTexts(reviewerId)})`;

/** Changes nothing else in a record, not even fields that only older releases wrote. */
export async function unnameReviewer(transaction: Prisma.TransactionClient, reviewerId: string): Promise<void> {
  const records = await transaction.$queryRaw<{ id: string; evidence: unknown; texts: unknown[] }[]>`
    select id, evidence, array(${acceptedTexts(reviewerId)}) as texts
    from "CompletionRecord" where ${namesReviewer(reviewerId)}`;
  for (const { id, evidence, texts } of records) {
    const unnamed = JSON.stringify(evidence, (_key, part: { id?: unknown; accepted?: object } | null) =>
      part?.accepted && texts.includes(part.id) ? { ...part, accepted: { ...part.accepted, by: erasedName } } : part,
    );
    await transaction.$executeRaw`update "CompletionRecord" set evidence = ${unnamed}::jsonb where id = ${id}::uuid`;
  }
}
