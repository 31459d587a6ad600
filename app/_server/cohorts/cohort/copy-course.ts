/** Copies a cohort's course for another term. Nothing about its people goes along. */
import { isFirstOfKata, rowsOf, type StoredCourse } from '#content/course/course.ts';
import { claimKeySchema } from '#content/course/own-incident-fields.ts';
import { termColumns, storedTerms } from '#content/course/stored-assignment.ts';
import { fieldOf, termNames, termsFrom, type Terms } from '#content/course/terms.ts';
import { ownIdOf, ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { daysLater, wallSchema } from '#contract/teaching/wall-schema.ts';
import { dayMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { newRoomCode } from '#domain/cohort/room-code.ts';
import { copyOwnKatas } from '#domain/kata/copy-katas.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { Cohort, OwnIncident, Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { createCohort, type CohortDone } from './cohorts.ts';
import { refusalToLead } from './managed.ts';

/** Selects the own katas that a copy leaves behind, although they may have assignments. */
const withdrawnKatas = { where: { withdrawnAt: { not: null } }, select: { slug: true } } as const;

type Source = Omit<StoredCourse, 'ownKatas'> & { ownKatas: { slug: string }[] };

const courseToCopy = ({ ownKatas, ...stored }: Source): StoredCourse => ({
  ...stored,
  assignments: stored.assignments.filter(({ kata }) => !ownKatas.some(({ slug }) => slug === kata)),
});

/** A course's dates as days, such as `2027-02-12`, in order. Removed assignments have none. */
const daysOf = (stored: StoredCourse): string[] =>
  rowsOf(stored)
    .flatMap((row) => (row.isSet ? wallsOf(storedTerms(row, stored)) : []))
    .map((wall) => wall.slice(0, 10))
    .toSorted();

const wallsOf = (terms: Terms): string[] =>
  termNames.flatMap((name) => (fieldOf(name).input === 'date' && terms[name] ? String(terms[name]) : []));

const daysBetween = (from: string, to: string): number => (Date.parse(to) - Date.parse(from)) / dayMs;

/** The rows of a copy, under today's rules and with nothing released. Last term's learners know the old room codes. */
const copiedRows = (stored: StoredCourse, days: number) =>
  rowsOf(stored).flatMap((row) => {
    const { kata, number, isSet } = row;
    const terms = storedTerms(row, stored);
    // Without a row, a required kata would count as set.
    if (!isSet)
      return isFirstOfKata(row) && publicKatas.find(kata)?.required ? { kata, number, isSet, title: terms.title } : [];
    const copied = termsFrom((name) => {
      if (name === 'roomCode') return terms.roomCode && newRoomCode();
      return fieldOf(name).input === 'date' && terms[name] ? daysLater(String(terms[name]), days) : terms[name];
    });
    return { kata, number, isSet, ...termColumns(copied) };
  });

/**
 * Creates a cohort with the course of `source`, which may be archived. The course's first date falls on `firstDay`, such
 * as `2027-02-12`, and the others move by as many days. `createCohort` says when a repeated call returns the same cohort.
 */
export async function copyCohort(
  actor: Actor,
  { source, name, firstDay }: { source: string; name: string; firstDay?: string },
): Promise<CohortDone<{ id: string }>> {
  const refusal = await refusalToLead(actor, source);
  if (refusal) return refusal;
  const from = await database().cohort.findUniqueOrThrow({
    where: { id: source },
    include: {
      assignments: true,
      ownKatas: withdrawnKatas,
      ruleNotes: { omit: { cohortId: true } },
      // A withdrawn incident stays only for the sake of its analyses, and the copy has none.
      ownIncidents: { where: { withdrawnAt: null }, orderBy: { id: 'asc' } },
    },
  });
  const course = courseToCopy(from);
  const dates = daysOf(course);
  if (dates.length > 0 && firstDay === undefined) return refused('Choose the day of the course’s first date.');
  const days = dates.length > 0 ? daysBetween(dates[0]!, firstDay!) : 0;
  if (!dates.every((day) => wallSchema.safeParse(daysLater(`${day}T00:00`, days)).success))
    return refused('Choose a day that keeps all the dates between 2000 and 2099.');

  const { timeZone, closedUntilPass, personalIncidents, linkSecret } = from;
  return createCohort(actor, { name, from: from.name }, async (transaction, cohort) => {
    const { id } = await transaction.cohort.create({
      data: { ...cohort, timeZone, closedUntilPass, personalIncidents, linkSecret },
    });
    const slugs = await copyOwnKatas(transaction, source, id);
    const moved = <Row extends { kata: string }>(rows: Row[]) =>
      rows.flatMap((row) => {
        const kata = isOwnKata(row.kata) ? slugs.get(row.kata) : row.kata;
        return kata === undefined ? [] : [{ ...row, cohortId: id, kata }];
      });
    await transaction.assignment.createMany({ data: moved(copiedRows(course, days)) });
    await transaction.ruleNote.createMany({ data: moved(from.ruleNotes) });
    await copyIncidents(transaction, from, id);
    return { id };
  });
}

async function copyIncidents(
  transaction: Prisma.TransactionClient,
  from: Cohort & { ownIncidents: OwnIncident[] },
  cohortId: string,
): Promise<void> {
  const slugs = new Map<string, string>();
  // One at a time, because pages list them in the order of their ids.
  for (const { id, title, url, text, key, keyId, claimKey } of from.ownIncidents) {
    const data = { cohortId, title, url, text, key, keyId, claimKey: claimKeySchema.parse(claimKey), createdAt: now() };
    const copy = await transaction.ownIncident.create({ data });
    slugs.set(ownSlug(id), ownSlug(copy.id));
  }
  const incidents = from.incidents.flatMap((slug) => (ownIdOf(slug) === null ? slug : (slugs.get(slug) ?? [])));
  await transaction.cohort.update({ where: { id: cohortId }, data: { incidents } });
}

/** A course that the form offers to copy. */
export interface CopySource {
  id: string;
  name: string;
  /** Null if it has no dates. `days` counts from its first date to its last. */
  dates: { suggested: string; days: number } | null;
}

/** Suggests the first day that keeps the weekdays and follows both today and the course's end. Checks no policy. */
export async function listCopySources(ids: string[]): Promise<CopySource[]> {
  const cohorts = await database().cohort.findMany({
    where: { id: { in: ids } },
    include: { assignments: true, ownKatas: withdrawnKatas },
    orderBy: [{ name: 'asc' }, { id: 'asc' }],
  });
  const today = now().toISOString().slice(0, 10);
  return cohorts.map(({ id, name, ...stored }) => {
    const dates = daysOf(courseToCopy(stored));
    if (dates[0] === undefined) return { id, name, dates: null };
    const days = daysBetween(dates[0], dates.at(-1)!);
    const weeks = Math.floor(Math.max(days, daysBetween(dates[0], today)) / 7) + 1;
    return { id, name, dates: { suggested: daysLater(`${dates[0]}T00:00`, weeks * 7).slice(0, 10), days } };
  });
}
