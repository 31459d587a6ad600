/** Stores a platform that nothing calls, for tests that are about something else. */
import { randomUUID } from 'node:crypto';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { issuerOf } from '../identity.ts';

/** One of its courses is linked to the cohort, and the learner has come from it and has a score there. */
export async function somePlatform(database: PrismaClient, cohortId: string, accountId: string, subject = '7') {
  const at = new Date();
  const { id: platformId } = await database.platform.create({
    data: { name: 'Moodle', origins: [], code: randomUUID(), createdAt: at },
  });
  const { id: courseId } = await database.platformCourse.create({
    data: { platformId, cohortId, deployment: '1', context: '2', title: 'Systems', dueAt: new Date('2099') },
  });
  const { id: columnId } = await database.platformColumn.create({
    data: { courseId, url: 'http://127.0.0.1:1/5', assignment: 'logical-clocks', title: 'Clocks' },
  });
  const scores = { create: { columnId, points: 1, outOf: 1, dueAt: at } };
  await database.platformLearner.create({ data: { courseId, accountId, subject, scores } });
  await database.identity.create({
    data: { issuer: issuerOf(platformId), subject, accountId, linkedAt: at, signedOnAt: at },
  });
  await database.launch.create({
    data: { platformId, accountId, nonce: randomUUID(), message: { subject }, createdAt: at },
  });
  return { id: platformId, course: courseId };
}
