/** The context of a learner's attempts: who granted them time, which hints they opened, and when they last saved. */
import type { AttemptItem } from '#content/standing/work.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import { database } from '#server/database.ts';

interface Granted {
  minutes: number;
  /** The name of the person who granted it. */
  by: string;
  at: Date;
}

export interface Around {
  granted: readonly Granted[];
  hints: readonly { hint: number; at: Date }[];
  /** When its draft was last saved. Null before the first save and after the attempt has ended. */
  savedAt: Date | null;
}

/** By attempt id. Each list is oldest first. */
export async function readAround(attempts: readonly AttemptItem[]): Promise<(attempt: string) => Around> {
  const ofAttempts = { attemptId: { in: attempts.map(({ id }) => id) } };
  const open = attempts.filter(({ endedAt }) => endedAt === null).map(({ id }) => id);
  const [grants, hints, drafts] = await Promise.all([
    database().grant.findMany({
      where: ofAttempts,
      orderBy: { grantedAt: 'asc' },
      select: { attemptId: true, minutes: true, grantedAt: true, grantedBy: { select: { name: true } } },
    }),
    database().hintUse.findMany({ where: ofAttempts, orderBy: { openedAt: 'asc' } }),
    database().draft.groupBy({
      by: 'attemptId',
      where: { attemptId: { in: open } },
      _max: { savedAt: true },
    }),
  ]);
  const of = <Row extends { attemptId: string }>(rows: readonly Row[], attempt: string): Row[] =>
    rows.filter(({ attemptId }) => attemptId === attempt);
  return (attempt) => ({
    granted: of(grants, attempt).map(({ minutes, grantedAt: at, grantedBy }) => ({
      minutes,
      by: nameOrErased(grantedBy),
      at,
    })),
    hints: of(hints, attempt).map(({ hint, openedAt: at }) => ({ hint, at })),
    savedAt: of(drafts, attempt)[0]?._max.savedAt ?? null,
  });
}
