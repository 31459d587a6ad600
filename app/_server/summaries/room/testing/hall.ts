/** A cohort with an exam, for tests of its room. Times are minutes from the window's opening. */
import { randomUUID } from 'node:crypto';
import { withClock } from '#domain/clock.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { examKata as assignment, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { someClass } from '#server/work/announcement/testing/class.ts';
import { grantToMany, reopen } from '../more-time.ts';

export const ranOut = { endedAt: examMinute(30), end: 'expired' } as const;
export const finished = { endedAt: examMinute(5), end: 'handed_in' } as const;

export async function someHall() {
  const { cohort, instructor, admit, archive } = await someClass();
  await storeExam(cohort);
  /** The learner does not share their work. */
  const join = async (name: string, over: Partial<Prisma.MembershipUncheckedCreateInput> = {}): Promise<Actor> => {
    const learner = await admit(undefined, { joinedAt: examMinute(-60), ...over });
    await database().account.update({ where: { id: learner.id }, data: { name } });
    return learner;
  };
  const tenMinutes = (sittings: Attempt[]) => ({
    cohort,
    assignment,
    attempts: sittings.map(({ id }) => id),
    minutes: 10,
  });
  return {
    cohort,
    instructor,
    admit,
    archive,
    join,
    async seat(name: string, over: Partial<Prisma.AttemptUncheckedCreateInput> = {}) {
      const learner = await join(name);
      return { ...(await storeSitting(learner, cohort, over)), learner };
    },
    grantAt: (minute: number, sittings: Attempt[], by = instructor, key = randomUUID()) =>
      withClock(examMinute(minute), () => grantToMany(by, { ...tenMinutes(sittings), key })),
    reopenAt: (minute: number, sittings: Attempt[], by = instructor) =>
      withClock(examMinute(minute), () => reopen(by, tenMinutes(sittings))),
    logged: () => database().change.findMany({ where: { cohortId: cohort } }),
  };
}

export const reread = ({ id }: Attempt): Promise<Attempt> => database().attempt.findUniqueOrThrow({ where: { id } });

/** A browser reports to the site. By default it is the one that writes. */
export async function report(sitting: Attempt, minute: number, sessionId = sitting.sessionId!): Promise<void> {
  const key = { attemptId: sitting.id, sessionId };
  const seenAt = examMinute(minute);
  await database().examBrowser.upsert({
    where: { attemptId_sessionId: key },
    create: { ...key, arrivedAt: seenAt, seenAt },
    update: { seenAt },
  });
}
