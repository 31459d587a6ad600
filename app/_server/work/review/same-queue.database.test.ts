/** The queue says in SQL what `forCohort` says in TypeScript. */
import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { byDepth } from '#contract/testing/depth.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { countWaiting, listWaitingIds, tallyWaiting } from '#domain/work/writing/queue.ts';
import { selectLatestVersion } from '#domain/work/writing/versions.ts';
import { randomOf, type Random } from '#grader/sim/random.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { cohortOf } from './testing/classroom.ts';

withServerDatabase();

/** Up to three versions of each of a learner's texts, in the first 30 ms of 1970, with any reviews. */
async function writeHistory(random: Random, accountId: string, cohorts: string[]): Promise<void> {
  const writings: Prisma.WritingCreateManyInput[] = [];
  const reviews: Prisma.ReviewCreateManyInput[] = [];
  for (const kind of ['analysis', 'argument', 'explanation'] as const)
    for (const kata of ['raft-election', 'logical-clocks', 'idempotent-payments'])
      for (const ms of [0, 10, 20].filter(() => random.chance(0.6))) {
        const id = randomUUID();
        const complete = random.chance(0.9);
        writings.push({
          id,
          accountId,
          kind,
          kata,
          complete,
          text: Buffer.from('{}'),
          words: 60,
          createdAt: new Date(ms),
        });
        for (const turn of [1, 3, 5, 7].filter(() => complete && random.chance(0.35))) {
          const selfAssessed = turn === 1;
          reviews.push({
            writingId: id,
            selfAssessed,
            cohortIds: selfAssessed
              ? []
              : random.pick([[], cohorts, ...[...cohorts, randomUUID()].map((one) => [one])]),
            outcome: random.chance(0.7) ? 'returned' : 'accepted',
            marks: {},
            remarks: [],
            reasons: '',
            createdAt: new Date(ms + turn),
          });
        }
        // Nobody can replace a finished text that has no review.
        if (complete && reviews.at(-1)?.writingId !== id) break;
      }
  await database().writing.createMany({ data: writings });
  await database().review.createMany({ data: reviews });
}

it('a cohort’s queue holds the texts that it counts as waiting, and a member can revise those it counts as returned', async () => {
  const random = randomOf(6905);
  const instructor = await someActor();
  const cohorts = [await cohortOf(instructor), await cohortOf(instructor)];
  const stays = [];
  for (let count = 0; count < byDepth(20, 200); count += 1) {
    const { id: accountId } = await someActor();
    await writeHistory(random, accountId, cohorts);
    for (const cohortId of cohorts) {
      const joinedAt = new Date(random.pick([0, 0, 5, 15, 25]));
      const leftAt = random.chance(0.3) ? new Date(joinedAt.getTime() + random.pick([10, 15])) : null;
      stays.push({
        cohortId,
        accountId,
        role: 'learner' as const,
        joinedAt,
        leftAt,
        sharesSince: joinedAt,
        gradesStaySince: joinedAt,
      });
    }
  }
  await database().membership.createMany({ data: stays });

  for (const cohort of cohorts) {
    const { learners } = await readGrades(asCohort(cohort));
    const waiting: string[] = [];
    for (const { accountId, joinedAt, leftAt } of stays.filter(({ cohortId }) => cohortId === cohort)) {
      const visible = learners
        .get(accountId)!
        .work.filter((item) => item.kind !== 'submission')
        .filter(({ at, review }) => review.kind !== 'incomplete' && (leftAt === null || at >= joinedAt))
        .toSorted((one, other) => one.at.getTime() - other.at.getTime());
      for (const { id, kind, kata, review } of new Map(visible.map((text) => [text.kind + text.kata, text])).values()) {
        if (review.kind === 'waiting') waiting.push(id);
        if (review.kind !== 'returned' || leftAt !== null) continue;
        const subject = { kind, kata, incident: null, attemptId: null };
        expect(await selectLatestVersion(asViewer({ id: accountId }), subject)).toMatchObject({
          id,
          state: { kind: 'returned' },
        });
      }
    }
    expect(waiting.length).toBeGreaterThan(30);
    expect((await listWaitingIds(asViewer(instructor), { cohort })).toSorted()).toEqual(waiting.toSorted());
    expect(await countWaiting(asViewer(instructor), { cohort })).toBe(waiting.length);
    const tallies = (await tallyWaiting(asViewer(instructor))).filter((tally) => tally.cohorts.includes(cohort));
    expect(tallies.reduce((sum, { count }) => sum + count, 0)).toBe(waiting.length);
  }
});
