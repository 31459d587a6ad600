// @slow
/** The demo in a database with real people. */
import { expect, it } from 'vitest';
import { levelSets } from '#content/level-sets.ts';
import { withClock } from '#domain/clock.ts';
import { removeDemo } from '#domain/erasure/remove-demo.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { queueSchema } from '#prisma/queue/schema.ts';
import { joinCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { installationIsNew } from '#server/people/account/queries.ts';
import { asCohort } from '#server/readers.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { inBrowser, storeSitting } from '#server/testing/exam.ts';
import { judged, pass } from '#server/testing/stored-work.ts';
import { claim } from '#server/work/level/testing/player.ts';
import { seedDemo } from './seed.ts';
import { someApproaches } from './testing/some-approaches.ts';

withServerDatabase();

/** Every row of every table, the queue's included, as a hash for each. */
async function everything(): Promise<Record<string, string>> {
  const tables = await database().$queryRaw<{ name: string }[]>`
    select format('%I.%I', schemaname, tablename) as name from pg_tables where schemaname in ('public', ${queueSchema})`;
  const hashes = tables.map(async ({ name }) => {
    const sql = `select md5(coalesce(string_agg(t::text, chr(10) order by t::text), '')) as hash from ${name} t`;
    return [name, (await database().$queryRawUnsafe<{ hash: string }[]>(sql))[0]!.hash] as const;
  });
  return Object.fromEntries(await Promise.all(hashes));
}

const review = (writingId: string, reviewerId: string) =>
  database().review.create({
    data: {
      writingId,
      reviewerId,
      selfAssessed: false,
      outcome: 'accepted',
      marks: {},
      remarks: [],
      reasons: '',
      createdAt: new Date(),
    },
  });

// A class day in the afternoon, and a night at a weekend.
const moments = [new Date(2026, 2, 10, 15, 30), new Date(2026, 7, 16, 2, 5)];

it.each(moments)('a demo seeded at %s leaves set-up open, and has three to five of twenty learners stuck', (moment) =>
  withClock(moment, threeToFiveStuck),
);

async function threeToFiveStuck(): Promise<void> {
  await seedDemo(database(), { learners: 40 }, someApproaches);
  expect(await installationIsNew()).toBe(true);
  const instructor = await database().account.findFirstOrThrow({
    where: { memberships: { some: { role: 'instructor' } } },
  });
  for (const { id } of await database().cohort.findMany()) {
    const { rows } = (await selectOptionalBoard(instructor, id))!;
    const stuck = rows.filter(({ work }) => work !== null && work.stuck.length > 0);
    expect(rows).toHaveLength(20);
    expect([3, 4, 5]).toContain(stuck.length);
    expect(rows.some(({ work }) => work?.behind)).toBe(true);
  }
  await removeDemo(database());
}

it('the demo’s course shows windows, partial credit, exams and adjustments, and removing it takes them along', async () => {
  const before = await everything();
  await seedDemo(database(), { learners: 40 }, someApproaches);
  const { cohortId } = await database().adjustment.findFirstOrThrow();
  const { learners } = await readGrades(asCohort(cohortId));
  const grades = [...learners.values()].flatMap((learner) => learner.grades);
  const partial = grades.filter(({ earned, outOf }) => earned > 0 && earned < outOf);
  expect(new Set(partial.map(({ title }) => title))).toEqual(new Set(['Leases', 'Midterm', 'Postmortems']));
  const results = grades.flatMap(({ exam, points }) => (exam ? `${exam.state} ${exam.sitting}: ${points}` : []));
  expect(new Set(results)).toEqual(
    new Set(['sat 1: 40', 'sat 1: 16', 'sat 2: 40', 'missed null: 0', 'upcoming null: 0']),
  );
  const logged = (await database().change.findMany({ where: { cohortId } })).map(({ kind }) => kind);
  expect(logged).toEqual(expect.arrayContaining(['extra-time-set', 'browser-admitted', 'resit-allowed', 'window-set']));
  expect(grades.filter(({ isPersonal }) => isPersonal)).toMatchObject([{ title: 'Clocks', lateness: 'not-late' }]);
  expect(grades.filter(({ adjusted }) => adjusted !== 'no')).toMatchObject([
    { title: 'Raft', earned: 0, points: 22.5 },
  ]);
  expect(grades.filter(({ outside }) => outside)).toMatchObject([{ title: 'Leases', outside: 'early' }]);
  expect(grades).toContainEqual(expect.objectContaining({ title: 'Leases', points: 10, lateness: 'late' }));
  expect(await database().membership.count({ where: { cohortId, gradesStaySince: { not: null } } })).toBe(
    learners.size,
  );
  expect(await database().review.count({ where: { cohortIds: { isEmpty: true } } })).toBe(0);
  await removeDemo(database());
  expect(await everything()).toEqual(before);
});

it('the site accepts the demo’s wins', async () => {
  await seedDemo(database(), { learners: 10 }, someApproaches);
  const wins = await database().win.findMany({ distinct: ['kata', 'level', 'moveCount'], include: { account: true } });
  expect(wins.length).toBeGreaterThan(5);
  for (const { account, kata, level, moves } of wins) {
    const index = levelSets.find((set) => set.kata === kata)!.levels.findIndex(({ id }) => id === level);
    expect((await claim(account, kata, index + 1, moves)).status).toBe(200);
  }
  await removeDemo(database());
});

it('removing the demo leaves no trace, even after real people have used it', async () => {
  const learner = await someActor();
  const instructor = await someActor(true);
  const { attempt } = await submitted(learner, new Date());
  const text = {
    kind: 'explanation',
    kata: 'raft-election',
    text: Buffer.from('{}'),
    words: 9,
    complete: true,
  } as const;
  const own = await database().writing.create({ data: { ...text, accountId: learner.id, createdAt: new Date() } });
  const before = await everything();

  await seedDemo(database(), { learners: 10 }, someApproaches);
  const [cohort] = await database().cohort.findMany();
  expect(await joinCohort(learner, cohort!.joinCode)).toMatchObject({ kind: 'done' });
  const teacher = await database().account.findFirstOrThrow({
    where: { demo: true, memberships: { some: { role: 'instructor' } } },
  });
  await review(own.id, teacher.id);
  await database().grant.create({
    data: { attemptId: attempt, minutes: 5, grantedById: teacher.id, grantedAt: new Date() },
  });
  const [first, second] = await database().writing.findMany({ where: { account: { demo: true } } });
  const { id } = await review(first!.id, instructor.id);
  const draft = { accountId: instructor.id, revision: 1, tab: own.id, prose: Buffer.from('{}'), savedAt: new Date() };
  for (const name of [`review/${second!.id}`, `review-again/${id}`])
    await database().standaloneDraft.create({ data: { ...draft, text: name } });
  expect(await everything()).not.toEqual(before);

  expect(await removeDemo(database())).toBe(11);
  expect(await everything()).toEqual(before);
});

it('real people keep their sittings and trials of the demo’s exam, as ordinary attempts', async () => {
  await seedDemo(database(), { learners: 2 }, someApproaches);
  const { id: cohortId } = await database().cohort.findFirstOrThrow();
  const learner = await someActor();
  const sitting = await storeSitting(learner, cohortId);
  const trial = await storeSitting(await someActor(true), cohortId, { sitting: null, sessionId: null });
  const submissions = [await judged(sitting, 5, pass), await judged(trial, 5, pass)];

  await removeDemo(database());
  const kept = await database().attempt.findMany({
    where: { submissions: { some: { id: { in: submissions } } } },
    orderBy: { id: 'asc' },
  });
  const ordinary = { examCohortId: null, assignment: null, sitting: null, sessionId: null };
  expect(kept).toEqual([sitting, trial].map((one) => ({ ...one, ...ordinary })));
  expect((await inBrowser(learner)).seat).toBeFalsy();
});
