/** A cohort with an instructor, for tests of what they announce. */
import { randomUUID } from 'node:crypto';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor } from '#server/testing/database.ts';
import { writeNotice, writeRuleNote } from '../announcements.ts';

export async function someClass(name = 'Autumn') {
  const instructor = await someActor();
  const memberships = { create: { accountId: instructor.id, role: 'instructor' } } as const;
  const { id: cohort } = await database().cohort.create({ data: { name, joinCode: randomUUID(), memberships } });
  return {
    cohort,
    instructor,
    /** The learner does not share their work. */
    async admit(learner?: Actor, over: Partial<Prisma.MembershipUncheckedCreateInput> = {}): Promise<Actor> {
      const admitted = learner ?? (await someActor());
      await database().membership.create({
        data: { cohortId: cohort, accountId: admitted.id, role: 'learner', ...over },
      });
      return admitted;
    },
    post: (text: string) => writeNotice(instructor, { cohort, text }),
    note: (rule: string, text: string, kata = 'logical-clocks') =>
      writeRuleNote(instructor, { cohort, kata, rule, text }),
    archive: () => database().cohort.update({ where: { id: cohort }, data: { archivedAt: new Date() } }),
  };
}
