/** The earlier versions of a writing that answers a return. */
import { detailsOf, withReviews, type ReviewDetail } from '#domain/work/writing/state.ts';
import { decodeWriting, type WritingText } from '#domain/writing/texts.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { WritingDetail } from './queries.ts';
import { seesWriting } from './sees-writing.ts';

export type EarlierVersion = { id: string; createdAt: Date; text: WritingText; reviews: ReviewDetail[] };

/** Earlier versions of the same kind, subject and attempt, newest first. Empty if the actor may not see the writing. */
export async function listEarlierVersions(actor: Actor, { id }: Pick<WritingDetail, 'id'>): Promise<EarlierVersion[]> {
  const writing = await database().writing.findUnique({ where: { id }, omit: { text: true } });
  if (writing === null || !(await seesWriting(actor, writing))) return [];
  const { accountId, kind, kata, incident, attemptId, createdAt } = writing;
  const rows = await database().writing.findMany({
    where: { accountId, kind, kata, incident, attemptId, createdAt: { lt: createdAt } },
    include: withReviews,
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
  });
  // A former learner may have written the first ones before they joined.
  while (rows.length > 0 && !(await seesWriting(actor, rows.at(-1)!))) rows.pop();
  return rows.map((row) => ({
    id: row.id,
    createdAt: row.createdAt,
    text: decodeWriting(row.kind, row.text),
    reviews: detailsOf(row),
  }));
}
