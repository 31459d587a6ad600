/**
 * Makes one link count once, although a learner has it both as a personal incident and as another: one that their cohort
 * set later, or that of a cohort which they have left.
 *
 * A pair is made only when an attempt starts on an incident without an analysis, and is final once the other incident has
 * one. So neither a pair nor an instructor's edit moves anybody's standing or points. Each incident joins at most one
 * pair, because a cohort may set several outages from one page.
 */
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { ownIdOf, ownSlug, personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { hasLink, linkedOf, type Linked } from '#content/katas/outage-postmortem/report-link.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { holdPersonal } from './save-personal.ts';

/** Call it in the transaction that has opened the attempt, which also renews the learner's remembered grades. */
export async function pairIncident(
  transaction: Prisma.TransactionClient,
  { accountId, incident }: { accountId: string; incident: string | null },
): Promise<void> {
  if (incident === null) return;
  // Waits for a correction of the link. A later one then finds this attempt, and is refused.
  await holdPersonal(transaction, accountId);
  const personal = await transaction.ownIncident.findMany({ where: { accountId }, orderBy: { id: 'asc' } });
  if (personal.length === 0) return;
  const writings = await transaction.writing.groupBy({ by: ['incident'], where: { accountId } });
  const isAnalysed = (slug: string) => writings.some((writing) => writing.incident === slug);
  if (isAnalysed(incident)) return;

  const attempts = await transaction.attempt.groupBy({ by: ['incident'], where: { accountId } });
  const paired = new Set(
    personal.flatMap(({ id, sameAs }) => (sameAs && isAnalysed(sameAs) ? [personalSlug(id), sameAs] : [])),
  );
  const unpaired = attempts.flatMap((attempt) => attempt.incident ?? []).filter((slug) => !paired.has(slug));
  const others = await readLinked(transaction, unpaired);
  for (const { id, url } of personal.filter((one) => unpaired.includes(personalSlug(one.id)))) {
    const twin = others.filter(({ slug }) => [personalSlug(id), slug].includes(incident)).find(hasLink(url!));
    // Two personal incidents with one twin would count as one.
    if (twin === undefined || personal.some(({ sameAs }) => sameAs === twin.slug)) continue;
    await transaction.ownIncident.update({ where: { id }, data: { sameAs: twin.slug } });
    return;
  }
}

/** Those of the slugs that belong to a cohort or to the catalogue, which a later version may extend. */
async function readLinked(transaction: Prisma.TransactionClient, slugs: readonly string[]): Promise<Linked[]> {
  const own = await transaction.ownIncident.findMany({
    where: { id: { in: slugs.flatMap((slug) => ownIdOf(slug) ?? []) }, url: { not: null } },
    select: { id: true, url: true },
    orderBy: { id: 'asc' },
  });
  return [
    ...own.map(({ id, url }) => ({ slug: ownSlug(id), links: [url!] })),
    ...incidents.filter(({ slug }) => slugs.includes(slug)).map(linkedOf),
  ];
}
