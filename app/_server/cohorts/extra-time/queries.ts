/** Finds a learner's extra time, for their pages and their next attempt. */
import type { Course } from '#content/course/course.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { extraMinutesOf, type ExtraTime } from '#contract/teaching/extra-time.ts';
import { ownExtraTimes } from '#domain/work/attempt/open.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { LearnerPlace } from '../cohort/learner-place.ts';
import { listOwnMemberships } from '../cohort/own-memberships.ts';
import { selectKatas } from '../kata/select-katas.ts';

const mostMinutes = (extras: readonly ExtraTime[], limitMinutes: number): number =>
  Math.max(0, ...extras.map((extra) => extraMinutesOf(extra, limitMinutes)));

/** The extra minutes for the learner's next attempt at a kata with this limit. */
export async function selectExtraMinutes({ id }: { id: string }, { limitMinutes }: Kata): Promise<number> {
  return mostMinutes(ownExtraTimes(await listOwnMemberships(id)), limitMinutes);
}

/** The katas that the learner knows of, with their extra time added to the limits. */
export async function selectOwnKatas(learner: Actor): Promise<readonly Kata[]> {
  const [memberships, katas] = await Promise.all([listOwnMemberships(learner.id), selectKatas(learner)]);
  const extras = ownExtraTimes(memberships);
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
  const others = ownExtraTimes(memberships.filter(({ id }) => id !== cohort.id));
  return course.assignments.map(({ id, title, definition, examMinutes }) => {
    if (examMinutes !== null) return { id, title, minutes: examMinutes, elsewhere: 0 };
    const minutes = definition.limitMinutes;
    return { id, title, minutes, elsewhere: mostMinutes(others, minutes) };
  });
}
