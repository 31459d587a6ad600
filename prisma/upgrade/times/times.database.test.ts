// @slow
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { restoreBackup } from '#prisma/backup/restore.ts';
import { withConnection } from '#prisma/connect.ts';
import { queueSchema } from '#prisma/queue/schema.ts';
import { releasedDatabase } from '#prisma/testing/released-database.ts';
import { runModule, scratchDatabase, scratchFolder } from '#prisma/testing/scratch.ts';
import { allRows, query } from '#prisma/testing/tables.ts';
import { applyMigrations } from '../migrate.ts';
import { timesMigration } from './gate.ts';
import { addWork, asOldSite, idAt, readWork, setZone, undecidedDatabase, writeWork } from './testing/old-site.ts';

const newYork = 'America/New_York';
const winter = '2027-01-15T12:00:00.123Z';
const summer = '2027-07-15T12:00:00.456Z';

const start = (url: string) => applyMigrations(url, null);
const mend = (url: string, zone?: string) => applyMigrations(url, null, { kind: 'mend', zone });

test('an upgrade in New York stops until one command has backed up and mended, and mends only once', async () => {
  const url = await undecidedDatabase(newYork);
  const work = await writeWork(url, winter);
  expect(await readWork(url)).toMatchObject([{ deadline: new Date('2027-01-15T17:32:00.123Z') }]);
  const before = await allRows(url);
  const env = { DATABASE_URL: url, BACKUP_DIR: scratchFolder(), AUTH_SECRET: 'a'.repeat(64) };
  const stopped = { code: 1, stderr: expect.stringMatching(/is America\/New_York.*npm run mend-times\n.*--decline/s) };
  expect(await runModule(['ops/commands/migrate.ts'], env)).toMatchObject(stopped);
  expect(await runModule(['ops/commands/operator.ts', 'list'], env)).toMatchObject(stopped);
  expect(readdirSync(env.BACKUP_DIR)).toEqual([]);

  const command = () => runModule(['ops/commands/mend-times.ts'], env);
  expect(await command()).toMatchObject({ code: 0, stdout: expect.stringContaining('Mended 5 rows') });
  expect(await command()).toMatchObject({ code: 0, stdout: expect.stringContaining('nothing was changed') });
  expect(await start(url)).toEqual([]);
  expect(await readWork(url)).toEqual([work]);

  const wayBack = await scratchDatabase('empty');
  await restoreBackup(wayBack, join(env.BACKUP_DIR, readdirSync(env.BACKUP_DIR)[0]!));
  expect(await allRows(wayBack)).toEqual(before);
});

test('an operator who declines keeps the stored times, and is not asked again', async () => {
  const url = await undecidedDatabase(newYork);
  await writeWork(url, winter);
  const before = await readWork(url);
  const env = { DATABASE_URL: url, BACKUP_DIR: scratchFolder() };
  expect(await runModule(['ops/commands/mend-times.ts', '--decline'], env)).toMatchObject({ code: 0, stderr: '' });
  expect(await start(url)).toEqual([]);
  expect(await readWork(url)).toEqual(before);
});

/** Attempts that run into, within and out of the hour that a zone skips or repeats on `day`. */
const around = (day: string) => ['00:45', '01:45', '02:15', '02:45', '03:15'].map((time) => `${day}T${time}:00Z`);

test.for([
  [newYork, '2027-03-14', '2027-11-07'],
  ['CET', '2027-03-28', '2027-10-31'],
  ['Europe/London', '2027-03-28', '2027-10-31'],
  ['Australia/Adelaide', '2027-04-04', '2027-10-03'],
])('mending in %s is exact in both seasons, and while the clocks change', async ([zone, first, second]) => {
  const url = await undecidedDatabase(zone!);
  const moments = [winter, ...around(first!), summer, ...around(second!)];
  const { work, enforced } = await asOldSite(url, async (database) => ({
    work: await Promise.all(moments.map((moment) => addWork(database, moment))),
    enforced: await database.attempt.findMany({ orderBy: { id: 'asc' } }),
  }));
  await expect(start(url)).rejects.toThrow('stored shifted times');
  await mend(url);
  expect(await readWork(url)).toEqual(work.map((one, index) => ({ ...one, deadline: enforced[index]!.deadlineAt })));
});

test.for([
  { begins: '01:45', deadline: '02:17', enforced: '03:17' },
  { begins: '02:15', deadline: '03:17', enforced: '03:17' },
])('work stays in time if its deadline was $deadline on the night that skips an hour', async (times) => {
  const at = (time: string): Date => new Date(`2027-03-14T${time}:00Z`);
  const url = await undecidedDatabase(newYork);
  await writeWork(url, at(times.begins).toISOString());
  const end = at(times.enforced);
  await asOldSite(url, async (database) => {
    await database.attempt.updateMany({ data: { deadlineAt: at(times.deadline), endedAt: end, end: 'expired' } });
    await database.submission.updateMany({ data: { id: idAt(end), by: 'deadline', createdAt: end } });
  });
  await mend(url);
  expect(await query(url, 'select "createdAt", "deadlineAt", "endedAt" from "Submission", "Attempt"')).toEqual([
    { createdAt: end, deadlineAt: end, endedAt: end },
  ]);
});

test.for([
  { written: 'Etc/UTC', now: 'Etc/UTC' },
  { written: 'Atlantic/Reykjavik', now: 'Atlantic/Reykjavik' },
  { written: 'UTC', now: newYork },
])('an upgrade in $now does not stop for times that were written in $written', async ({ written, now }) => {
  const url = await undecidedDatabase(written);
  const work = await writeWork(url, summer);
  await setZone(url, now);
  expect(await start(url)).toEqual([timesMigration]);
  expect(await readWork(url)).toEqual([work]);
});

test('an upgrade does not stop for an empty database in New York', async () => {
  expect(await start(await undecidedDatabase(newYork))).toEqual([timesMigration]);
});

test.for([newYork, 'Asia/Tokyo'])('mending leaves the times from before and after a stay in %s', async (zone) => {
  const url = await undecidedDatabase('UTC');
  const work = [await writeWork(url, '2027-01-15T03:05:00Z')];
  await setZone(url, zone);
  work.push(await writeWork(url, winter));
  await setZone(url, 'UTC');
  work.push(await writeWork(url, '2027-01-15T17:05:00Z'));
  await expect(start(url)).rejects.toThrow('mend-times -- --zone');
  await mend(url, zone);
  expect(await readWork(url)).toEqual(work);
});

test('later rows reveal a former zone, if everyone signed up before the move', async () => {
  const url = await undecidedDatabase(newYork);
  const work = await writeWork(url, summer);
  await query(url, `update "Account" set "createdAt" = '${summer}'`);
  await setZone(url, 'UTC');
  await expect(start(url)).rejects.toThrow('was 4 h behind UTC on 2027-07-15');
  await expect(mend(url, 'EST')).rejects.toThrow('does not fit EST');
  await mend(url, newYork);
  expect(await readWork(url)).toEqual([work]);
});

test('an upgrade in UTC does not stop for work that was dated back by hand', async () => {
  const url = await undecidedDatabase('UTC');
  await writeWork(url, summer);
  await query(url, `update "Submission" set "createdAt" = "createdAt" - interval '2 hours'`);
  await query(url, `update "Attempt" set "startedAt" = "startedAt" - interval '2 hours'`);
  expect(await start(url)).toEqual([timesMigration]);
});

test('nothing is mended with a wrong zone, without a backup, beside a running site or in part', async () => {
  const url = await undecidedDatabase(newYork);
  await writeWork(url, summer);
  const before = await allRows(url);
  await expect(mend(url, 'EST')).rejects.toThrow('was 4 h behind UTC on 2027-07-15, which does not fit EST');
  await expect(mend(url, 'Gotham')).rejects.toThrow('knows no time zone Gotham');

  const precautions = { backupDir: join(scratchFolder(), 'file'), authSecret: null, log() {} };
  writeFileSync(precautions.backupDir, '');
  await expect(applyMigrations(url, precautions, { kind: 'mend', zone: undefined })).rejects.toThrow('the backup');

  await withConnection(url, async (other) => {
    await other.query('begin; select from "Account" for no key update');
    await expect(mend(`${url}?lock_timeout=50`)).rejects.toThrow('lock timeout');
    await other.query(`rollback; set application_name = 'quorum-dojo worker'`);
    await expect(mend(url)).rejects.toThrow('a site or worker still uses this database');
  });
  expect(await allRows(url)).toEqual(before);
});

test('mending leaves the times that a roster import or a ledger gave', async () => {
  const url = await undecidedDatabase(newYork);
  await writeWork(url, winter);
  const joinedAt = new Date(winter);
  await asOldSite(url, async (database) => {
    const { id: accountId } = await database.account.findFirstOrThrow();
    const memberships = { create: { accountId, role: 'learner', joinedAt } } as const;
    await database.cohort.create({ data: { id: idAt(joinedAt), name: '', joinCode: '', memberships } });
  });
  await query(
    url,
    `insert into "Erasure" (id) values (gen_random_uuid());
    insert into "Invitation" (id, "cohortId", "accountId", name, email, code, "joinedAt", "invitedAt", "unlistedAt")
    select gen_random_uuid(), "cohortId", "accountId", '', '', '', '${winter}', '${summer}', '${summer}' from "Membership"`,
  );
  const before = await query(url, 'select * from "Erasure", "Invitation"');
  await mend(url);
  expect(await query(url, 'select * from "Erasure", "Invitation"')).toEqual(before);
  expect(await query(url, 'select "joinedAt" from "Membership"')).toEqual([{ joinedAt }]);
});

/** Gives a release's data the times that it would have had in India: every column but those that Prisma never wrote. */
async function shiftToIndia(url: string, release: string): Promise<void> {
  const byNow = /^(_prisma_migrations|Worker|AddedLanguage|JudgingShare|Inspection)\.|^Regrade\.addedAt/;
  const real = '"accountId" in (select id from "Account" where not demo)';
  const notByJson: Record<string, string> = {
    'Invitation.invitedAt': 'false',
    'Submission.createdAt': real,
    'Submission.judgedAt': real,
    'Draft.savedAt': `"attemptId" in (select id from "Attempt" where ${real})`,
  };
  const columns = await query<{ table: string; column: string }>(
    url,
    `select table_name as table, column_name as column from information_schema.columns
    where table_schema = 'public' and udt_name = 'timestamptz'`,
  );
  const updates = columns
    .filter(({ table, column }) => !byNow.test(`${table}.${column}`))
    .map(({ table, column }) => {
      const rows = (release === '0bcd02d5' && notByJson[`${table}.${column}`]) || 'true';
      return `update "${table}" set "${column}" = "${column}" - interval '5:30' where ${rows}`;
    });
  await query(url, updates.join(';'));
  await setZone(url, 'Asia/Kolkata');
  if (release !== '0bcd02d5') return;
  const [record] = await query<{ evidence: object }>(url, 'select evidence from "CompletionRecord"');
  const evidence = JSON.stringify(record!.evidence, (key, value) =>
    key === 'accepted' && value ? { ...value, at: new Date(Date.parse(value.at) - 330 * 60_000) } : value,
  );
  await withConnection(url, (client) => client.query('update "CompletionRecord" set evidence = $1', [evidence]));
}

test.for(['db15bef', '418128f', '0bcd02d5'])('mending gives every row of %s its true times', async (release) => {
  const right = await releasedDatabase(release);
  const shifted = await releasedDatabase(release);
  await shiftToIndia(shifted, release);
  await expect(start(shifted)).rejects.toThrow('time zone is Asia/Kolkata');
  await mend(shifted);
  await start(right);
  // Each upgrade draws its own.
  for (const url of [right, shifted]) {
    await query(url, 'update "Cohort" set "linkSecret" = id');
    await query(url, 'update "OwnIncident" set "keyId" = id');
  }
  const ofTheUpgrade = { 'public._prisma_migrations': expect.anything(), [`${queueSchema}.queue`]: expect.anything() };
  expect(await allRows(shifted)).toEqual({ ...(await allRows(right)), ...ofTheUpgrade });
});
