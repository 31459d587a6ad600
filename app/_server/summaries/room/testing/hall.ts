/** A cohort with an exam, for tests of its room. Times are minutes from the window's opening. */
import { randomUUID } from 'node:crypto';
import { withClock } from '#domain/clock.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { examKata as assignment, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { someClass } from '#server/work/announcement/testing/class.ts';
import { giveTime } from '../more-time.ts';

export const ranOut = { endedAt: examMinute(30), end: 'expired' } as const;
export const finished = { endedAt: examMinute(5), end: 'handed_in' } as const;

type Chosen = Partial<Record<'running' | 'ended', Attempt[]>>;

export async function someHall() {
  const { cohort, instructor, admit, archive } = await someClass();
  await storeExam(cohort);
  /** The learner does not share their work. */
  const join = async (name: string, over: Partial<Prisma.MembershipUncheckedCreateInput> = {}): Promise<Actor> => {
    const learner = await admit(undefined, { joinedAt: examMinute(-60), ...over });
    await database().account.update({ where: { id: learner.id }, data: { name } });
    return learner;
  };
  const giveAt = (minute: number, chosen: Chosen, by = instructor, key = randomUUID()) => {
    const [running, ended] = [chosen.running, chosen.ended].map((sittings) => sittings?.map(({ id }) => id));
    return withClock(examMinute(minute), () => giveTime(by, { cohort, assignment, running, ended, minutes: 10, key }));
  };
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
    giveAt,
    grantAt: (minute: number, running: Attempt[], by = instructor, key = randomUUID()) =>
      giveAt(minute, { running }, by, key),
    reopenAt: (minute: number, ended: Attempt[], by = instructor) => giveAt(minute, { ended }, by),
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
