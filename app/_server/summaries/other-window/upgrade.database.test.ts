// @slow
/** The migration that tells stored extensions from earlier dates, which repeats the site's rules in SQL. */
import { expect, it } from 'vitest';
import { findAssignment } from '#content/course/course.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { randomOf } from '#grader/sim/random.ts';
import { readMigrationSql } from '#prisma/migration-files.ts';
import { releasedDatabase } from '#prisma/testing/released-database.ts';
import { query } from '#prisma/testing/tables.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { readLearnerHolders, readSectionHolders } from '#server/cohorts/other-dates/holders.ts';
import { extensionsAmong } from '#server/cohorts/other-dates/other-dates.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { raft, someTerm } from '../gradebook/testing/term.ts';

withServerDatabase();

it('a restored backup’s later due times become extensions, and its earlier ones and exams’ windows do not', async () => {
  const url = await releasedDatabase('92a27e30');
  await query(
    url,
    `insert into "Adjustment" (id, "cohortId", "accountId", kata, due, reason, fraction, "createdAt")
    select gen_random_uuid(), "cohortId", "accountId", kata, given.due, given.reason, 0, now()
    from (
      select * from "Assignment" join "Membership" using ("cohortId") where due is not null and "examMinutes" is null limit 1
    ) as homework, (values ('2099-12-31T23:59', 'later'), ('2000-01-01T00:00', 'earlier')) as given (due, reason)`,
  );
  await applyMigrations(url, null);
  const columns = '"extendsUsual", "extendsSection"';
  expect(
    await query(url, `select reason, ${columns} from "Adjustment" where reason in ('earlier', 'later') order by 1`),
  ).toEqual([
    { reason: 'earlier', extendsUsual: [], extendsSection: [] },
    { reason: 'later', extendsUsual: ['due'], extendsSection: ['due'] },
  ]);
  expect(await query(url, `select distinct ${columns} from "ExamWindow"`)).toEqual([
    { extendsUsual: [], extendsSection: [] },
  ]);
});

/** Stores homework, sections and learners with random dates, as a version without extensions did. */
async function someStoredDates(seed: number): Promise<string> {
  const random = randomOf(seed);
  const { cohortId, member, invite } = await someTerm();
  const title = random.pick([null, 'Raft', 'Raft', 'Raft']);
  const someDay = () => random.pick([null, ...[11, 12, 13, 14].map((day) => `2020-06-${day}T12:00`)]);
  const someDates = () => {
    const due = someDay();
    const closes = title && someDay();
    return due && closes && closes < due ? { due: closes, closes: due } : { due, closes };
  };
  const about = { cohortId, assignment: raft };
  await database().assignment.updateMany({ where: { cohortId, id: raft }, data: { title, ...someDates() } });
  for (const section of ['A', 'Lab 1', 'A und Lab 1'])
    await database().otherWindow.create({ data: { ...about, section, ...someDates() } });
  for (const [index, section] of [null, 'A', 'Lab 1、A', 'A und Lab 1', 'Lab 1/2', 'Lab 10'].entries()) {
    const { id: accountId } = await member(`Learner ${index}`);
    await invite('', `${index}`, { accountId, section });
    const adjusted = { due: someDay(), reason: 'Ill.', fraction: 0, createdAt: new Date(0) };
    if (random.pick([true, false, false]))
      await database().adjustment.create({ data: { ...about, accountId, ...adjusted } });
    else await database().otherWindow.create({ data: { ...about, accountId, ...someDates() } });
  }
  return cohortId;
}

it('the upgrade finds the same extensions as a save would, and changes no grade', async () => {
  const cohorts: string[] = [];
  for (let seed = 1; seed <= 40; seed += 1) cohorts.push(await someStoredDates(seed));
  const gradesIn = async (id: string) => [...(await readGrades(asCohort(id))).learners].map(([, one]) => one.grades);
  const before = await Promise.all(cohorts.map(gradesIn));
  const migration = await readMigrationSql('20270104163000_extensions');
  await database().$executeRawUnsafe(migration.slice(migration.indexOf('WITH homework')));
  expect(await Promise.all(cohorts.map(gradesIn))).toEqual(before);

  const kinds = new Set<string>();
  for (const id of cohorts) {
    const assignment = findAssignment(await readCourse(database(), id), raft)!;
    const sections = await readSectionHolders(asCohort(id), assignment);
    for (const holder of [...sections, ...(await readLearnerHolders(asCohort(id), assignment))]) {
      if (holder.window === null) continue;
      const section = 'id' in holder ? null : holder.name;
      const saved = extensionsAmong(holder.window, assignment, { ...holder, window: null, section });
      expect(holder.window).toMatchObject(saved);
      kinds.add(JSON.stringify(saved));
    }
  }
  expect(kinds.size).toBeGreaterThan(9);
});
