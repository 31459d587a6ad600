/**
 * Lists what an attempt's work can be compared with: drafts and submissions from the learner's other attempts of the
 * kata.
 */
import type { Mode } from '#contract/attempt/attempt.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { satFor } from '#server/cohorts/cohort/kept-work.ts';
import { seesWorkOf } from '#server/cohorts/cohort/sharing.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listHidings, seenAttempts } from '#server/work/visibility/hiding.ts';
import { visibilityOfAttempt } from '#server/work/visibility/visibility.ts';

export type ComparableAttempt = {
  id: string;
  mode: Mode;
  number: number;
  startedAt: Date;
  /** The newest ones, newest first. */
  drafts: { revision: number; savedAt: Date }[];
  submissions: { id: string; createdAt: Date }[];
};

/** A longer list would be hard to search. A URL can still name older work. */
const attemptsMax = 20;
const worksMax = 40;

/**
 * The other attempts of the same kata and, if it has incidents, the same incident. Newest first, without empty
 * attempts.
 */
export async function listComparable(actor: Actor, attempt: string): Promise<ComparableAttempt[]> {
  const visibility = await visibilityOfAttempt(actor, attempt);
  if (visibility.kind !== 'shown') return [];
  const { kata, incident } = await database().attempt.findUniqueOrThrow({ where: { id: attempt } });
  const seesAll = visibility.owner === actor.id || (await seesWorkOf(actor, visibility.owner));
  const rows = await database().attempt.findMany({
    where: {
      AND: seenAttempts(await listHidings(actor)),
      ...(!seesAll && satFor(actor)),
      accountId: visibility.owner,
      kata,
      incident,
      id: { not: attempt },
      OR: [{ drafts: { some: {} } }, { submissions: { some: {} } }],
    },
    orderBy: { number: 'desc' },
    take: attemptsMax,
    select: {
      id: true,
      mode: true,
      number: true,
      startedAt: true,
      drafts: { orderBy: { revision: 'desc' }, take: worksMax, select: { revision: true, savedAt: true } },
      submissions: { orderBy: { createdAt: 'desc' }, take: worksMax, select: { id: true, createdAt: true } },
    },
  });
  return rows.map((row) => ({ ...row, mode: modeOf(row.mode) }));
}
