/** Reads when the katas of a learner's cohorts open and are due. */
import { listOwnCohorts } from '../cohort/own-memberships.ts';
import { momentOf, wallAt } from './moment-of.ts';
import type { DateRole } from './moment-of.ts';
import { nextDateOf } from './next-date.ts';
import type { DateAt, NextDate } from './next-date.ts';
import { storedZone } from './time-zone.ts';

interface Place {
  name: string;
  timeZone: string;
}

function dateAt(wall: string | null, role: DateRole, { name, timeZone }: Place): DateAt | null {
  if (wall === null) return null;
  const zone = storedZone(timeZone);
  const atMs = momentOf(wall, zone, role);
  return { atMs, wall: wallAt(atMs, zone), zone, cohort: name };
}

export interface OwnDates {
  /** By slug, for the katas that have dates. */
  next: Readonly<Record<string, NextDate>>;
  /** Whether the dates come from more than one cohort. */
  mixed: boolean;
}

/** Combines the dates of all open cohorts in which the user is a learner. */
export async function selectNextDates(learner: { id: string }, now: Date): Promise<OwnDates> {
  const cohorts = (await listOwnCohorts(learner.id)).filter(({ assignments }) => assignments.length > 0);
  const rows = cohorts.flatMap((cohort) =>
    cohort.assignments.map(({ kata, opens, due }) => ({
      kata,
      opens: dateAt(opens, 'opens', cohort),
      due: dateAt(due, 'due', cohort),
    })),
  );
  const next = [...Map.groupBy(rows, ({ kata }) => kata)].flatMap(([kata, ofKata]) => {
    const date = nextDateOf(ofKata, now.getTime());
    return date === null ? [] : [[kata, date] as const];
  });
  return { next: Object.fromEntries(next), mixed: cohorts.length > 1 };
}
