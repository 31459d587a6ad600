/** Adds or corrects an outage of a learner's own choice. Nothing here or elsewhere fetches its link. */
import { ownIncidentsMax, type PersonalFields } from '#content/course/own-incident-fields.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { ownSlug, personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { hasLink, linkedOf, type Linked } from '#content/katas/outage-postmortem/report-link.ts';
import { workedReport } from '#content/katas/outage-postmortem/worked-report.ts';
import { now } from '#domain/clock.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { offeredTo } from './policy.ts';

/** `slug` names an incident that the learner already had, if that has the same link. */
type Saved = { kind: 'saved'; slug: string } | (Refused & { field?: 'url' });

const badLink = (message: string): Saved => ({ ...refused(message), field: 'url' });

/** `edited` is the id of the incident to correct. */
export async function savePersonal(
  actor: Actor,
  { edited, ...fields }: PersonalFields & { edited?: string },
): Promise<Saved> {
  if (hasLink(fields.url)({ links: [workedReport.url, ...workedReport.otherUrls] }))
    return badLink('The worked example already analyses this outage. Choose another one.');
  return database().$transaction(async (transaction) => {
    await holdPersonal(transaction, actor.id);
    return edited === undefined ? add(transaction, actor, fields) : edit(transaction, actor, edited, fields);
  });
}

/** Makes changes to a learner's incidents take turns. The lock is advisory, because there may be no row yet. */
export async function holdPersonal(transaction: Prisma.TransactionClient, accountId: string): Promise<void> {
  await transaction.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${`incidents of ${accountId}`}, 0))`;
}

async function add(transaction: Prisma.TransactionClient, actor: Actor, fields: PersonalFields): Promise<Saved> {
  const known = (await listChoosable(transaction, actor)).find(hasLink(fields.url));
  if (known) return { kind: 'saved', slug: known.slug };
  if ((await transaction.ownIncident.count({ where: { accountId: actor.id } })) >= ownIncidentsMax)
    return refused(
      `You can add up to ${ownIncidentsMax} outages. Choose one from the list, or edit one that you haven’t started.`,
    );
  const { id } = await transaction.ownIncident.create({
    data: { accountId: actor.id, ...fields, key: '', createdAt: now() },
  });
  return { kind: 'saved', slug: personalSlug(id) };
}

async function edit(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  id: string,
  fields: PersonalFields,
): Promise<Saved> {
  const row = await transaction.ownIncident.findFirst({ where: { id, accountId: actor.id } });
  if (row === null) return refused(missing.incident);
  const slug = personalSlug(row.id);
  if (fields.url !== row.url) {
    if ((await transaction.attempt.count({ where: { accountId: actor.id, incident: slug } })) > 0)
      return badLink('You’ve started an attempt, so this link is fixed. Add the other link as a new outage.');
    const others = (await listChoosable(transaction, actor)).filter((other) => other.slug !== slug);
    if (others.some(hasLink(fields.url)))
      return badLink('Another incident has this link. Choose that one from the list.');
  }
  await transaction.ownIncident.update({ where: { id }, data: fields });
  return { kind: 'saved', slug };
}

/** Those most likely to earn points come first. It reads no incident that the learner may not know. */
async function listChoosable(transaction: Prisma.TransactionClient, actor: Actor): Promise<Linked[]> {
  const read = async (where: Prisma.OwnIncidentWhereInput, slugOf: (id: string) => string) => {
    const rows = await transaction.ownIncident.findMany({
      where,
      select: { id: true, url: true },
      orderBy: { id: 'asc' },
    });
    return rows.map(({ id, url }) => ({ slug: slugOf(id), links: url === null ? [] : [url] }));
  };
  return [
    ...(await read({ ...offeredTo(actor), withdrawnAt: null }, ownSlug)),
    ...incidents.map(linkedOf),
    ...(await read({ accountId: actor.id }, personalSlug)),
  ];
}
