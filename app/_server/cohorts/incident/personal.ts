/**
 * Outages of learners' own choice. Only the learner and their reviewers get one. To anyone else, an operator included,
 * every answer is the same as if it did not exist. Nothing here or elsewhere fetches its link.
 */
import { ownIncidentsMax, type PersonalFields } from '#content/course/own-incident-fields.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import {
  isPersonalIncident,
  ownIdOf,
  ownSlug,
  personalIdOf,
  personalSlug,
} from '#content/katas/outage-postmortem/own-incident.ts';
import {
  hasLink,
  linkedOf,
  overlapsLink,
  resemblesLink,
  type Linked,
} from '#content/katas/outage-postmortem/report-link.ts';
import { workedReport } from '#content/katas/outage-postmortem/worked-analysis.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { now } from '#domain/clock.ts';
import { incidentsOfferedTo } from '#domain/work/access/private-work.ts';
import { reviewsPersonalIncident } from '#domain/work/access/reviewers.ts';
import { listAnalysedIncidents, listStartedIncidents } from '#domain/work/writing/incidents.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface PersonalIncident extends PersonalFields {
  id: string;
  /** Whether it has an attempt, which fixes its link. */
  started: boolean;
}

/** Only for its learner. `slug` may be any string. */
export async function selectOptionalPersonal({ id: accountId }: Actor, slug: string): Promise<PersonalIncident | null> {
  const id = personalIdOf(slug);
  if (id === null) return null;
  const row = await database().ownIncident.findFirst({ where: { id, accountId } });
  if (row === null) return null;
  const started = (await listStartedIncidents(asViewer({ id: accountId }))).includes(slug);
  return { id, title: row.title, url: row.url!, started };
}

/** The ids of the actor's own, oldest first. */
export const listPersonal = ({ id: accountId }: Actor): Promise<{ id: string }[]> =>
  database().ownIncident.findMany({ where: { accountId }, select: { id: true }, orderBy: { id: 'asc' } });

export const listReviewedTitles = (actor: Actor): Promise<{ id: string; title: string }[]> =>
  database().$queryRaw`select id, title from "OwnIncident" personal where ${reviewsPersonalIncident(asViewer(actor))}`;

/** For its learner and their reviewers. `slug` may be any string. */
export async function selectOptionalPersonalLink(actor: Actor, slug: string): Promise<string | null> {
  const [row] = await database().$queryRaw<{ url: string }[]>`
    select url from "OwnIncident" personal
    where id = ${personalIdOf(slug)}::uuid and ("accountId" = ${actor.id}::uuid or ${reviewsPersonalIncident(asViewer(actor))})`;
  return row?.url ?? null;
}

/** `slug` names an incident that the learner already had, if that has the same link. */
type Saved = { kind: 'saved'; slug: string } | (Refused & { field?: 'url'; resembles?: string });

/** `separate` is the learner's answer that this outage is not the one that it resembles. */
type Given = PersonalFields & { separate?: boolean };

type Choosable = Linked & { title: string };

const badLink = (message: string): Saved => ({ ...refused(message), field: 'url' });

/** Adds an outage, or corrects the one with the id `edited`. */
export async function savePersonal(actor: Actor, { edited, ...fields }: Given & { edited?: string }): Promise<Saved> {
  if (resemblesLink(fields.url)({ links: [workedReport.url, ...workedReport.otherUrls] }))
    return badLink('The worked example already analyses this outage. Choose another one.');
  return database().$transaction(async (transaction) => {
    await holdPersonal(transaction, actor.id);
    return edited === undefined ? add(transaction, actor, fields) : edit(transaction, actor, edited, fields);
  });
}

/** Makes changes to a learner's incidents take turns. The lock is advisory, because there may be no row yet. */
async function holdPersonal(transaction: Prisma.TransactionClient, accountId: string): Promise<void> {
  await transaction.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${`incidents of ${accountId}`}, 0))`;
}

/** The incident that the learner surely means. Under a new title, an unlisted link may mean another outage on that page. */
function findKnown(choosable: Choosable[], { title, url }: PersonalFields): Choosable | undefined {
  const linked = choosable.filter(hasLink(url));
  return linked.some((one) => one.fillsItsPages) ? linked[0] : linked.find((one) => one.title === title);
}

/** If so, the learner's No must be stored, or `pairIncident` would count the two incidents once. */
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
    // `pairIncident` tells by the date which incidents the learner was asked about.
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

/**
 * Makes one link count once, although a learner has it both as a personal incident and as another: one that their cohort
 * set later, or that of a cohort which they have left.
 *
 * A pair is made only when an attempt starts on an incident without an analysis, and is final once the other incident has
 * one. So neither a pair nor an instructor's edit moves anybody's standing or points. Each incident joins at most one
 * pair, because a cohort may set several outages from one page. A personal incident that is the same as itself joins
 * none: its learner has said that it is another outage than the cohort's at that link.
 *
 * Call it in the transaction that has opened the attempt, which also renews the learner's remembered grades.
 */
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
