/** The earlier versions of a writing that answers a return. */
import { decodeWriting, type WritingText } from '#domain/writing/texts.ts';
import { database } from '../database.ts';
import type { Actor } from '../session/actor.ts';
import { readsWork } from '../visibility/own-incident.ts';
import { maySeeWriting } from './policy.ts';
import type { WritingDetail } from './queries.ts';
import { standpointOf } from './standpoint.ts';
import { detailsOf, withReviews, type ReviewDetail } from './state.ts';

export type EarlierVersion = { id: string; createdAt: Date; text: WritingText; reviews: ReviewDetail[] };

/** Earlier versions of the same kind, subject and attempt, newest first. Empty if the actor may not see the writing. */
export async function listEarlierVersions(actor: Actor, { id }: Pick<WritingDetail, 'id'>): Promise<EarlierVersion[]> {
  const writing = await database().writing.findUnique({ where: { id }, omit: { text: true } });
  if (writing === null) return [];
  const { accountId, kind, kata, incident, attemptId, createdAt } = writing;
  const { instructs } = await standpointOf(actor, writing);
  const shared = await readsWork(actor, writing);
  if (maySeeWriting(actor, writing, { instructs, shared }).kind === 'denied') return [];
  const rows = await database().writing.findMany({
    where: { accountId, kind, kata, incident, attemptId, createdAt: { lt: createdAt } },
    include: withReviews,
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
  });
  return rows.map((row) => ({
    id: row.id,
    createdAt: row.createdAt,
    text: decodeWriting(row.kind, row.text),
    reviews: detailsOf(row),
  }));
}
