/**
 * A learner's standing extra time. Each attempt receives it at its start (`openAttempt`), or else when it is set, in
 * addition to any minutes granted live.
 */
import { z } from 'zod';
import type { Kata } from '#content/kata-definition/kata.ts';
import { extraMinutesOf, extraWords, minutesMax, percentMax, type ExtraTime } from '#contract/teaching/extra-time.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import { ownExtraTimes } from '#domain/work/attempt/open.ts';
import { extendAttempts, extendClocks } from '#domain/work/exam/extend-clocks.ts';
import { asCohort } from '#server/readers.ts';
import { refused, missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { done, type Saved } from '../assignment/change-course.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { selectOptionalPlace } from '../cohort/learner-place.ts';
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

export const learnerSchema = z.object({ cohort: z.uuid(missing.cohort), account: z.uuid('Learner not found.') });

const noLearner = refused('They’re no longer a learner in this cohort.');

export async function selectExtraTime(actor: Actor, { cohort, account }: z.infer<typeof learnerSchema>) {
  if ((await selectManagedCohort(actor, cohort)) === null) return refused(missing.cohort);
  const place = await selectOptionalPlace(actor, cohort, account);
  return place?.leftAt === null ? ({ kind: 'found', extra: place.extra } as const) : noLearner;
}

const upTo = (most: number, message: string) => z.int(message).min(0, message).max(most, message);

export const extraTimeSchema = learnerSchema.extend({
  percent: upTo(percentMax, `Percent must be a whole number from 0 to ${percentMax}.`),
  minutes: upTo(minutesMax, `Minutes must be a whole number from 0 to ${minutesMax}.`),
});

/** Replaces a learner's extra time, and logs the change. The cohort's lock keeps an exam from starting meanwhile. */
export async function setExtraTime(actor: Actor, given: z.infer<typeof extraTimeSchema>): Promise<Saved> {
  const { cohort, account, percent, minutes } = given;
  if ((await selectManagedCohort(actor, cohort)) === null) return refused(missing.cohort);
  return holdCohort(cohort, 'grades', async (transaction, isOpen) => {
    const course = await readCourse(transaction, cohort);
    const former = await readEnrolments(asCohort(cohort, transaction), course.zone, [account]);
    const { count } = await transaction.membership.updateMany({
      where: { cohortId: cohort, accountId: account, role: 'learner', leftAt: null },
      data: { extraPercent: percent, extraMinutes: minutes, extraById: actor.id },
    });
    if (count === 0) return noLearner;
    const detail = { percent, minutes };
    await keepChange(transaction, { kind: 'extra-time-set', detail, by: actor.id, cohort, about: account });
    if (isOpen) await extendAttempts(transaction, account, detail, actor.id);
    const extended = await extendClocks(transaction, { cohort, before: course, after: course, former }, actor.id);
    const words = extraWords(detail);
    return done(
      `Their due times and attempts get ${words ? `an extra ${words}` : 'no extra time'}. ${extended}`.trim(),
    );
  });
}
