/** Decides, when an analysis is submitted, whether its writer may accept it without a reviewer. */
import { countClaims, meetsBar } from '#content/katas/outage-postmortem/claims.ts';
import { isNearCopy } from '#content/katas/outage-postmortem/near-copy.ts';
import { personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import { findRubric } from '#domain/writing/rubric-of.ts';
import { decodeAnalysis } from '#domain/writing/texts.ts';
import type { Attempt, Miss, Prisma, Writing } from '#prisma/generated/client.ts';
import { listSeenKeys } from './seen-keys.ts';

type Transaction = Prisma.TransactionClient;

/** Limits the work of one submission. */
const comparedMax = 100;

/** Whether it is nearly one of its writer's latest analyses of another outage. */
export async function copiesAnother(transaction: Transaction, accountId: string, analysis: Analysis): Promise<boolean> {
  const { incident } = analysis;
  const personal = await transaction.ownIncident.findMany({ where: { accountId }, select: { id: true, sameAs: true } });
  const twins = personal
    .map(({ id, sameAs }) => (sameAs === null ? [] : [personalSlug(id), sameAs]))
    .filter((pair) => pair.includes(incident));
  const rows = await transaction.writing.findMany({
    where: { accountId, kind: 'analysis', complete: true, incident: { notIn: [incident, ...twins.flat()] } },
    select: { text: true, miss: true },
    orderBy: { createdAt: 'desc' },
    take: comparedMax,
  });
  // A copy must not keep its original from being revised.
  const originals = rows.filter(({ miss }) => miss !== 'copy').map(({ text }) => decodeAnalysis(text));
  return isNearCopy(analysis, originals);
}

/** Null in practice, where a learner may go on until the claims hold. */
export async function missOf(
  transaction: Transaction,
  { id, accountId, kata, mode }: Attempt,
  { incident, claims = [] }: Analysis,
  by: Writing['by'],
): Promise<Miss | null> {
  if (mode === 'practice') return null;
  // A revision follows a version that had no miss, or an instructor's return, which waives it. A deadline's second
  // submission, after a slow save, is no revision.
  if (by === 'learner' && (await transaction.writing.count({ where: { attemptId: id, complete: true } })) > 0)
    return null;
  const keys = findRubric({ kind: 'analysis', kata, incident })?.keys;
  if (keys === undefined) return null;
  if (!meetsBar(countClaims(claims, keys))) return 'claims';
  return (await listSeenKeys(transaction, accountId, id)).includes(incident) ? 'seen' : null;
}
