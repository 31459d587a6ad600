/** Adds or corrects an outage of a learner's own choice. Nothing here or elsewhere fetches its link. */
import { ownIncidentsMax, type PersonalFields } from '#content/course/own-incident-fields.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { isPersonalIncident, ownSlug, personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { hasLink, linkedOf, resemblesLink, type Linked } from '#content/katas/outage-postmortem/report-link.ts';
import { workedReport } from '#content/katas/outage-postmortem/worked-analysis.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { now } from '#domain/clock.ts';
import { incidentsOfferedTo } from '#domain/work/access/private-work.ts';
import { listStartedIncidents } from '#domain/work/writing/incidents.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** `slug` names an incident that the learner already had, if that has the same link. */
type Saved = { kind: 'saved'; slug: string } | (Refused & { field?: 'url'; resembles?: string });

/** `separate` is the learner's answer that this outage is not the one that it resembles. */
type Given = PersonalFields & { separate?: boolean };

type Choosable = Linked & { title: string };

const badLink = (message: string): Saved => ({ ...refused(message), field: 'url' });

/** `edited` is the id of the incident to correct. */
export async function savePersonal(actor: Actor, { edited, ...fields }: Given & { edited?: string }): Promise<Saved> {
  if (resemblesLink(fields.url)({ links: [workedReport.url, ...workedReport.otherUrls] }))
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

/** The incident that the learner surely means. Under a new title, an unlisted link may mean another outage on that page. */
function findKnown(choosable: Choosable[], { title, url }: PersonalFields): Choosable | undefined {
  const linked = choosable.filter(hasLink(url));
  return linked.some((one) => one.fillsItsPages) ? linked[0] : linked.find((one) => one.title === title);
}

/** If so, the learner's No must be stored, or pair.ts would count the two incidents once. */
const isCohortsLink = (choosable: Choosable[], url: string): boolean =>
  choosable.filter(({ slug }) => !isPersonalIncident(slug)).some(hasLink(url));

/** The question to ask first, if the link resembles another incident's. */
function questionAbout(choosable: Choosable[], url: string): Saved | undefined {
  const alike = choosable.find(hasLink(url)) ?? choosable.find(resemblesLink(url));
  if (alike === undefined) return undefined;
  return { ...refused(`This looks like “${visibleText(alike.title)}”. Is it the same outage?`), resembles: alike.slug };
}

async function add(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  { separate, ...fields }: Given,
): Promise<Saved> {
  const choosable = await listChoosable(transaction, actor);
  const known = findKnown(choosable, fields);
  if (known) return { kind: 'saved', slug: known.slug };
  const question = questionAbout(choosable, fields.url);
  if (question && !separate) return question;
  if ((await transaction.ownIncident.count({ where: { accountId: actor.id } })) >= ownIncidentsMax)
    return refused(
      `You can add up to ${ownIncidentsMax} outages. Choose one from the list, or edit one that you haven’t started.`,
    );
  const { id } = await transaction.ownIncident.create({
    data: { accountId: actor.id, ...fields, key: '', createdAt: now() },
  });
  const slug = personalSlug(id);
  if (isCohortsLink(choosable, fields.url))
    await transaction.ownIncident.update({ where: { id }, data: { sameAs: slug } });
  return { kind: 'saved', slug };
}

async function edit(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  id: string,
  { separate, ...fields }: Given,
): Promise<Saved> {
  const row = await transaction.ownIncident.findFirst({ where: { id, accountId: actor.id } });
  if (row === null) return refused(missing.incident);
  const slug = personalSlug(row.id);
  if (fields.url !== row.url) {
    if ((await listStartedIncidents(asViewer(actor, transaction))).includes(slug))
      return badLink('You’ve started an attempt, so this link is fixed. Add the other link as a new outage.');
    const others = (await listChoosable(transaction, actor)).filter((other) => other.slug !== slug);
    if (findKnown(others, fields)) return badLink('Another incident has this link. Choose that one from the list.');
    const question = questionAbout(others, fields.url);
    if (question && !separate) return question;
    // pair.ts tells by the date which incidents the learner was asked about.
    const data = { createdAt: now(), sameAs: isCohortsLink(others, fields.url) ? slug : null };
    await transaction.ownIncident.update({ where: { id }, data });
  }
  await transaction.ownIncident.update({ where: { id }, data: fields });
  return { kind: 'saved', slug };
}

/** Those most likely to earn points come first. It reads no incident that the learner may not know. */
async function listChoosable(transaction: Prisma.TransactionClient, actor: Actor): Promise<Choosable[]> {
  const read = async (where: Prisma.OwnIncidentWhereInput, slugOf: (id: string) => string) => {
    const rows = await transaction.ownIncident.findMany({
      where,
      select: { id: true, title: true, url: true },
      orderBy: { id: 'asc' },
    });
    return rows.map(({ id, title, url }) => ({ slug: slugOf(id), title, links: url === null ? [] : [url] }));
  };
  return [
    ...(await read({ ...incidentsOfferedTo(actor), withdrawnAt: null }, ownSlug)),
    ...incidents.map((incident) => ({ ...linkedOf(incident), title: incident.title })),
    ...(await read({ accountId: actor.id }, personalSlug)),
  ];
}
