/** A transaction that locks a cohort before any of its rows. The opposite order would deadlock with archiving. */
import pLimit from 'p-limit';
import { Prisma } from '#prisma/generated/client.ts';
import { givingWay, whenFree } from '#prisma/give-way.ts';
import { database } from '#server/database.ts';
import { waitingFor } from '#server/lock-waiters.ts';

const locks = {
  /** For archiving and the like. It keeps out all others. */
  whole: Prisma.sql`for update`,
  /** For one change of the course, the roster or the grades at a time, while the class works on. */
  grades: Prisma.sql`for no key update`,
  /** For starting an exam, any number at a time. It keeps the course as it is. */
  course: Prisma.sql`for share`,
  /** For changes of memberships, any number at a time. */
  member: Prisma.sql`for key share`,
};

/**
 * `isOpen` is false if the cohort is archived or does not exist. While it holds the cohort, it gives way rather than wait
 * for anybody's rows. Checks no policy.
 */
export const tryHoldingCohort = <Answer>(
  cohortId: string,
  lock: keyof typeof locks,
  change: (transaction: Prisma.TransactionClient, isOpen: boolean) => Promise<Answer>,
): Promise<Answer> =>
  database().$transaction(async (transaction) => {
    const [cohort] = await transaction.$queryRaw<{ isOpen: boolean }[]>`
      select "closedAt" is null as "isOpen" from "Cohort" where id = ${cohortId}::uuid ${locks[lock]}`;
    return givingWay(transaction, () => change(transaction, cohort?.isOpen ?? false));
  });

/** A hall starts its exam at one word, and must leave half of the front's connections free for saves. */
const inTurn = pLimit(5);

/** The same, but it tries again, so `change` may run several times. */
export const holdCohort: typeof tryHoldingCohort = (cohortId, lock, change) => {
  const once = () => tryHoldingCohort(cohortId, lock, change);
  const hold = () => whenFree(lock === 'course' ? () => inTurn(once) : once);
  // Only instructors take these two, and they need their place in PostgreSQL's line to get past a busy class.
  if (lock === 'whole' || lock === 'grades') return hold();
  return waitingFor({ row: Prisma.sql`select from "Cohort" where id = ${cohortId}::uuid`, lock: locks[lock] }, hold);
};
