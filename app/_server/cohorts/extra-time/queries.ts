/** Finds a learner's extra time, for their pages and their next attempt. */
import type { Course } from '#content/course/course.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { extraMinutesOf, type ExtraTime } from '#contract/teaching/extra-time.ts';
import { learnsIn, type OwnMembership } from '#domain/work/access/own-courses.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { LearnerPlace } from '../cohort/learner-place.ts';
import { listOwnMemberships } from '../cohort/own-memberships.ts';
import { selectKatas } from '../kata/select-katas.ts';

/** The extra time from each open cohort that gives the learner any. `by` is the account that set it. */
const extraTimesOf = (memberships: readonly OwnMembership[]): (ExtraTime & { by: string | null })[] =>
  memberships
    .filter((one) => learnsIn(one) && (one.extraPercent > 0 || one.extraMinutes > 0))
    .map(({ extraPercent: percent, extraMinutes: minutes, extraById: by }) => ({ percent, minutes, by }));

/**
 * Returns the largest extra time among the learner's cohorts, never their sum, or null if none gives any. `by` is the
 * account that set it, or null if that has been erased.
 */
export async function findExtraMinutes(
  reading: Pick<Prisma.TransactionClient, '$queryRaw'>,
  memberships: readonly OwnMembership[],
  limitMinutes: number,
): Promise<{ minutes: number; by: string | null } | null> {
  const [most] = extraTimesOf(memberships)
    .map((extra) => ({ minutes: extraMinutesOf(extra, limitMinutes), by: extra.by }))
    .toSorted((one, other) => other.minutes - one.minutes);
  if (most === undefined) return null;
  // The attempt must start even if that account is gone, or is being erased just now.
  const [giver] = await reading.$queryRaw<{ id: string }[]>`
    select id from "Account" where id = ${most.by}::uuid for key share`;
  return { minutes: most.minutes, by: giver?.id ?? null };
}

const mostMinutes = (extras: readonly ExtraTime[], limitMinutes: number): number =>
  Math.max(0, ...extras.map((extra) => extraMinutesOf(extra, limitMinutes)));

/** The extra minutes for the learner's next attempt at a kata with this limit. */
export async function selectExtraMinutes({ id }: { id: string }, { limitMinutes }: Kata): Promise<number> {
  return mostMinutes(extraTimesOf(await listOwnMemberships(id)), limitMinutes);
}

/** The katas that the learner knows of, with their extra time added to the limits. */
export async function selectOwnKatas(learner: Actor): Promise<readonly Kata[]> {
  const [memberships, katas] = await Promise.all([listOwnMemberships(learner.id), selectKatas(learner)]);
  const extras = extraTimesOf(memberships);
  return katas.all.map((kata) => ({
    ...kata,
    limitMinutes: kata.limitMinutes + mostMinutes(extras, kata.limitMinutes),
  }));
}

export interface TimeLimit {
  /** The assignment's, as is the title. */
  id: string;
  title: string;
  /** Without extra time. */
  minutes: number;
  /** The extra minutes that the learner's other cohorts give. An exam takes only its own cohort's. */
  elsewhere: number;
}

/** One per assignment of the place's course. Only for its instructors, because it lists every exam. */
export async function listTimeLimits({ id: account, cohort }: LearnerPlace, course: Course): Promise<TimeLimit[]> {
  const memberships = await listOwnMemberships(account);
  const others = extraTimesOf(memberships.filter(({ id }) => id !== cohort.id));
  return course.assignments.map(({ id, title, definition, examMinutes }) => {
    if (examMinutes !== null) return { id, title, minutes: examMinutes, elsewhere: 0 };
    const minutes = definition.limitMinutes;
    return { id, title, minutes, elsewhere: mostMinutes(others, minutes) };
  });
}
