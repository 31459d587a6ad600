/** Queries for the pages that show learners their own extra time. */
import { catalogue } from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { listOwnMemberships } from '../cohort/own-memberships.ts';
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { extraTimesOf } from './find-extra-minutes.ts';

/** The extra minutes for the learner's next attempt at a kata with this limit. */
export async function selectExtraMinutes({ id }: { id: string }, { limitMinutes }: Kata): Promise<number> {
  const extras = extraTimesOf(await listOwnMemberships(id));
  return Math.max(0, ...extras.map((extra) => extraMinutesOf(extra, limitMinutes)));
}

/** The catalogue, with the learner's extra time added to its limits. */
export async function selectOwnKatas({ id }: { id: string }): Promise<readonly Kata[]> {
  const extras = extraTimesOf(await listOwnMemberships(id));
  return catalogue.map((kata) => {
    const more = extras.map((extra) => extraMinutesOf(extra, kata.limitMinutes));
    return { ...kata, limitMinutes: kata.limitMinutes + Math.max(0, ...more) };
  });
}
