/**
 * Makes one link count once, although a learner has it both as a personal incident and as another: one that their cohort
 * set later, or that of a cohort which they have left.
 *
 * A pair is made only when an attempt starts on an incident without an analysis, and is final once the other incident has
 * one. So neither a pair nor an instructor's edit moves anybody's standing or points. Each incident joins at most one
 * pair, because a cohort may set several outages from one page. A personal incident that is the same as itself joins
 * none: its learner has said that it is another outage than the cohort's at that link.
 */
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { ownIdOf, ownSlug, personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { hasLink, linkedOf, overlapsLink, type Linked } from '#content/katas/outage-postmortem/report-link.ts';
import { listAnalysedIncidents, listStartedIncidents } from '#domain/work/writing/incidents.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asViewer } from '#server/readers.ts';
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
  const learner = asViewer({ id: accountId }, transaction);
  const analysed = await listAnalysedIncidents(learner);
  if (analysed.includes(incident)) return;

  const paired = new Set(
    personal.flatMap(({ id, sameAs }) => (sameAs && analysed.includes(sameAs) ? [personalSlug(id), sameAs] : [])),
  );
  const unpaired = (await listStartedIncidents(learner)).filter((slug) => !paired.has(slug));
  const others = await readLinked(transaction, unpaired);
  // Two personal incidents with one twin would count as one.
  const free = others.filter(({ slug }) => !personal.some(({ sameAs }) => sameAs === slug));
  const candidates = personal
    .filter(({ id, sameAs }) => unpaired.includes(personalSlug(id)) && sameAs !== personalSlug(id))
    .flatMap((own) => free.map((twin) => ({ own, twin })))
    .filter(({ own, twin }) => [personalSlug(own.id), twin.slug].includes(incident));
  const pair =
    candidates.find(({ own, twin }) => hasLink(own.url!)(twin)) ??
    // Nobody could ask the learner about an incident that their cohort set later.
    candidates.find(
      ({ own, twin }) => twin.createdAt && own.createdAt < twin.createdAt && overlapsLink(own.url!)(twin),
    );
  if (pair) await transaction.ownIncident.update({ where: { id: pair.own.id }, data: { sameAs: pair.twin.slug } });
}

/** Those of the slugs that belong to a cohort or to the catalogue, which a later version may extend. */
async function readLinked(
  transaction: Prisma.TransactionClient,
  slugs: readonly string[],
): Promise<(Linked & { createdAt?: Date })[]> {
  const own = await transaction.ownIncident.findMany({
    where: { id: { in: slugs.flatMap((slug) => ownIdOf(slug) ?? []) }, url: { not: null } },
    select: { id: true, url: true, createdAt: true },
    orderBy: { id: 'asc' },
  });
  return [
    ...own.map(({ id, url, createdAt }) => ({ slug: ownSlug(id), links: [url!], createdAt })),
    ...incidents.filter(({ slug }) => slugs.includes(slug)).map(linkedOf),
  ];
}
