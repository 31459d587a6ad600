/** Reads a cohort's plan for its managers, with the effects of clock changes. */
import { courseOf } from '#content/course/course.ts';
import { dateRoles, firstTermsOf, type KataDates, type KataTerms, type Plan } from '#content/course/plan.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { languages, type Language } from '#contract/language/languages.ts';
import { now } from '#domain/clock.ts';
import { nextClockChange, oddHourOf, wallAt, type ClockChange } from '#contract/teaching/moment-of.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { isOffered } from '#server/people/account/offered-languages.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectManagedCohort, type ManagedCohort } from '../cohort/managed.ts';
import { readExamUses, type ExamUse } from './exam-uses.ts';
import { plannedKatas } from './plan-form.ts';
import { countUnstaged } from './unstaged.ts';

export interface StoredPlan {
  plan: Plan;
  /** The languages that its form lists. */
  listed: readonly Language[];
}

/**
 * Reads a cohort's plan, with an entry for every planned kata. Checks no policy, and throws if the cohort does not
 * exist.
 */
export async function readPlan(reading: Prisma.TransactionClient, actor: Actor, cohortId: string): Promise<StoredPlan> {
  const stored = await reading.cohort.findUniqueOrThrow({
    where: { id: cohortId },
    include: { assignments: true },
  });
  const termsOf = (kata: Kata): KataTerms => {
    const row = stored.assignments.find((one) => one.kata === kata.slug) ?? firstTermsOf(kata);
    const { isSet, points, partial, opens, due, locked, examMinutes, examFromMemory, examHints, roomCode } = row;
    return { isSet, points, partial, opens, due, locked, examMinutes, examFromMemory, examHints, roomCode };
  };
  const chosen = courseOf(stored).languages;
  // A language that is no longer offered stays listed while it earns points, so that no save drops it unseen.
  const absent = languages.filter((one) => !isOffered(actor, one));
  const kept = chosen ?? (await listPassedIn(reading, cohortId, absent));
  const listed = languages.filter((one) => !absent.includes(one) || kept.includes(one));
  const katas = Object.fromEntries(plannedKatas.map((kata) => [kata.slug, termsOf(kata)]));
  const { timeZone, closedUntilPass } = stored;
  return { plan: { zone: storedZone(timeZone), languages: chosen ?? listed, closedUntilPass, katas }, listed };
}

/** Those of the languages in which a member of the cohort has a pass. */
async function listPassedIn(
  reading: Prisma.TransactionClient,
  cohortId: string,
  among: readonly Language[],
): Promise<Language[]> {
  if (among.length === 0) return [];
  const rows = await reading.$queryRaw<{ language: Language }[]>`
    select distinct language from "Membership" join "Submission" using ("accountId")
    where "cohortId" = ${cohortId}::uuid and outcome = 'passed' and language = any(${[...among]}::text[])`;
  return rows.map(({ language }) => language);
}

/** A date at an hour that its zone's clocks skip or show twice. */
export type OddDate = { kata: string; role: keyof KataDates } & NonNullable<ReturnType<typeof oddHourOf>>;

export interface PlannedCohort extends StoredPlan {
  cohort: ManagedCohort;
  /** How many incidents are set. Null if every incident earns points. */
  incidents: number | null;
  odd: readonly OddDate[];
  /** By kata: how many learners have verdicts that lack today's stages. Empty while the cohort is archived. */
  unstaged: ReadonlyMap<string, number>;
  /** By kata. */
  uses: ReadonlyMap<string, ExamUse>;
}

/** Null unless the actor manages the cohort. */
export async function selectOptionalPlan(actor: Actor, id: string): Promise<PlannedCohort | null> {
  const cohort = await selectManagedCohort(actor, id);
  if (cohort === null) return null;
  const [{ plan, listed }, { incidents }, unstaged, uses] = await Promise.all([
    readPlan(database(), actor, id),
    database().cohort.findUniqueOrThrow({ where: { id }, select: { incidents: true } }),
    cohort.archived ? new Map<string, number>() : countUnstaged(id),
    readExamUses(id),
  ]);
  const odd = Object.entries(plan.katas).flatMap(([kata, dates]) =>
    dateRoles.flatMap((role): OddDate[] => {
      const wall = dates[role];
      const odd = wall && oddHourOf(wall, plan.zone, role);
      return odd ? [{ kata, role, ...odd }] : [];
    }),
  );
  return { cohort, plan, listed, incidents: incidents.length || null, odd, unstaged, uses };
}

/** A zone's current time and its next clock change. */
export interface ZoneClock {
  zone: string;
  wall: string;
  change: ClockChange | null;
}

/** Reads the zone's clock at `now()`. `zone` must be a valid IANA name. */
export function clockOf(zone: string): ZoneClock {
  const ms = now().getTime();
  return { zone, wall: wallAt(ms, zone), change: nextClockChange(ms, zone) };
}
