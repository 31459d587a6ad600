/**
 * Extra time that instructors set in advance. Each attempt receives it at its start (`openAttempt`), in addition to any
 * minutes granted live.
 */
import { z } from 'zod';
import type { Course } from '#content/course/course.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { extraMinutesOf, extraWords, minutesMax, percentMax, type ExtraTime } from '#contract/teaching/extra-time.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { ownExtraTimes } from '#domain/work/attempt/open.ts';
import { refused, missing } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import type { LearnerPlace } from '../cohort/learner-place.ts';
import { selectManagedCohort } from '../cohort/managed.ts';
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

/** An empty field is 0. */
const upTo = (most: number, message: string) =>
  z.coerce.number(message).int(message).min(0, message).max(most, message);

export const extraTimeSchema = z.object({
  cohort: z.uuid(missing.cohort),
  account: z.uuid('Learner not found.'),
  percent: upTo(percentMax, `Percent must be a whole number from 0 to ${percentMax}.`),
  minutes: upTo(minutesMax, `Minutes must be a whole number from 0 to ${minutesMax}.`),
});

/**
 * Replaces a learner's extra time and logs the change. Refuses unless the actor manages the cohort and the learner is
 * still in it.
 */
export async function setExtraTime(actor: Actor, given: z.infer<typeof extraTimeSchema>): Promise<Outcome> {
  const { cohort: cohortId, account: accountId, percent, minutes } = given;
  if ((await selectManagedCohort(actor, cohortId)) === null) return refused(missing.cohort);
  return holdCohort(cohortId, 'member', async (transaction) => {
    const { count } = await transaction.membership.updateMany({
      where: { cohortId, accountId, role: 'learner', leftAt: null },
      data: { extraPercent: percent, extraMinutes: minutes, extraById: actor.id },
    });
    if (count === 0) return refused('They’re no longer a learner in this cohort.');
    const detail = { percent, minutes };
    await keepChange(transaction, { kind: 'extra-time-set', detail, by: actor.id, cohort: cohortId, about: accountId });
    const words = extraWords(detail);
    return {
      kind: 'done',
      message:
        words === null
          ? 'Their due times and future attempts get no extra time.'
          : `Their due times and future attempts get an extra ${words}.`,
    };
  });
}
