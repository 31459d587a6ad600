// @slow
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { withConnection } from '../connect.ts';
import { addingJob, waitingJobs } from '../queue/testing/jobs.ts';
import { eventually } from '../testing/eventually.ts';
import { scratchDatabase, scratchFolder } from '../testing/scratch.ts';
import { allRows, definitions, query, releasedBackup } from '../testing/tables.ts';
import { verifyBackup } from './read.ts';
import { restoreBackup } from './restore.ts';
import { writeBackup, writeSealed } from './write.ts';

const newFile = () => join(scratchFolder(), 'backup');
const backUp = (databaseUrl: string, file: string, signal?: AbortSignal) =>
  writeBackup({ databaseUrl, file, authSecret: null, now: new Date(0), signal });

const addWork = (email: string) => String.raw`
  with account as (
    insert into "Account" (id, email, name, "passwordHash") values (gen_random_uuid(), '${email}', E'Åda 🥋\t\r\n\\.\n\\N', '') returning id),
  win as (
    insert into "Win" select id, 'raft-election', 'level', array['fire 0', 'drop "1,2"'], 2, now(), now() from account),
  attempt as (
    insert into "Attempt" (id, "accountId", kata, mode, number, "startedAt", "contentHash")
    select gen_random_uuid(), id, 'raft-election', 'from-memory', 1, '2026-02-03 04:05:06.789Z', '' from account returning *)
  insert into "Submission" (id, "accountId", "attemptId", kata, language, source, verdict)
  select gen_random_uuid(), "accountId", id, kata, 'typescript', decode(repeat('00ff0a5c2e0a', 100000), 'hex'), '{"kind": "passed"}' from attempt;
  ${addingJob}`;

/** An exam with a resit's window, a running sitting and a trial, in a cohort with a picture of the largest size. */
const addExam = `
  insert into "Cohort" (id, name, "joinCode") values (gen_random_uuid(), 'Autumn', 'code');
  insert into "Picture" select id, 'hash', 'image/png', decode(repeat('00ff0a5c', 524288), 'hex') from "Cohort";
  insert into "Assignment" ("cohortId", kata, opens, due, "examMinutes", "roomCode")
  select id, 'logical-clocks', '2026-03-01T10:00', '2026-03-01T11:00', 30, 'HERON' from "Cohort";
  insert into "ExamWindow" (id, "cohortId", kata, "accountId", opens, closes, sitting)
  select gen_random_uuid(), "cohortId", kata, "Account".id, opens, due, 2 from "Assignment", "Account";
  insert into "Attempt" (id, "accountId", kata, mode, number, "startedAt", "deadlineAt", "limitSeconds", "contentHash", "examCohortId", assignment, sitting, "sessionId")
  select gen_random_uuid(), a.id, kata, 'timed', 1, now(), now(), 1800, '', c.id, kata, sitting, gen_random_uuid()
  from "Account" a, "Cohort" c, (values ('logical-clocks', 2), ('payments-on-redis', null)) as exam (kata, sitting);
  insert into "ExamBrowser" select id, "sessionId", now(), now() from "Attempt" where sitting is not null`;

/** The released backup, edited and sealed again. */
async function edited(edit: (text: string) => string): Promise<string> {
  const file = newFile();
  await writeSealed(file, Readable.from([Buffer.from(edit(gunzipSync(readFileSync(releasedBackup)).toString()))]));
  return file;
}

/** Calls `meanwhile` when a backup has read the accounts and waits to read the submissions. */
const duringBackup = <T>(
  url: string,
  begin: () => Promise<T>,
  meanwhile: (sql: (text: string) => Promise<unknown>) => Promise<unknown>,
) =>
  withConnection(url, async (client) => {
    await client.query('begin; lock table "Submission"');
    const backup = begin().catch((error: unknown) => error);
    const waiting = `select from pg_locks where not granted and database = (select oid from pg_database where datname = current_database())`;
    await eventually(async () => expect(await query(url, waiting)).toHaveLength(1));
    await meanwhile((text) => client.query(text));
    return backup;
  });

test('a restore gives the same rows and constraints under any date style', async () => {
  const original = await scratchDatabase('migrated');
  const copy = await scratchDatabase('empty');
  const file = newFile();
  await query(original, addWork('ada@example.org'));
  await query(original, addExam);
  const undoStep = `insert into "PublisherTextUndo" (incident) values ('outage') returning id`;
  await query(original, undoStep);
  const before = await allRows(original);
  await backUp(`${original}?options=${encodeURIComponent('-c datestyle=SQL,DMY -c timezone=Asia/Kolkata')}`, file);
  expect(await restoreBackup(copy, file)).toEqual([]);
  expect(await allRows(copy)).toEqual(before);
  expect(await allRows(original)).toEqual(before);
  expect(await definitions(copy)).toEqual(await definitions(original));
  expect(await query(copy, undoStep)).toEqual([{ id: 2 }]);
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect(readdirSync(dirname(file))).toEqual(['backup']);
});

test('an unpacked backup is checked and restored like the original', async () => {
  const original = await scratchDatabase('migrated');
  const copy = await scratchDatabase('empty');
  const file = newFile();
  await query(original, addWork('ada@example.org'));
  await backUp(original, file);
  writeFileSync(file, gunzipSync(readFileSync(file)));
  expect(await verifyBackup(file)).toMatchObject({ accounts: 1, checked: true });
  await restoreBackup(copy, file);
  expect(await allRows(copy)).toEqual(await allRows(original));
});

test('a backup holds no part of work that arrives while it runs', async () => {
  const original = await scratchDatabase('migrated');
  const copy = await scratchDatabase('empty');
  const file = newFile();
  await query(original, addWork('ada@example.org'));
  const before = await allRows(original);
  await duringBackup(
    original,
    () => backUp(original, file),
    (sql) => sql(`${addWork('bob@example.org')}; commit`),
  );
  await restoreBackup(copy, file);
  expect(await allRows(copy)).toEqual(before);
  expect(await query(original, 'select from "Submission"')).toHaveLength(2);
});

test('a backup that is stopped, or loses its database, leaves no file', async () => {
  const url = await scratchDatabase('migrated');
  const file = newFile();
  const stop = new AbortController();
  const cut = `select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
  expect(
    await duringBackup(
      url,
      () => backUp(url, file),
      () => query(url, cut),
    ),
  ).toMatchObject({ name: 'OperatorError' });
  expect(
    await duringBackup(
      url,
      () => backUp(url, file, stop.signal),
      async () => stop.abort(),
    ),
  ).toMatchObject({ name: 'AbortError' });
  expect(readdirSync(dirname(file))).toEqual([]);
});

test('a backup replaces no file, not even one that appears while it runs', async () => {
  const url = await scratchDatabase('migrated');
  const file = newFile();
  const outcome = await duringBackup(
    url,
    () => backUp(url, file),
    (sql) => (writeFileSync(file, 'mine'), sql('commit')),
  );
  expect(String(outcome)).toContain('already exists');
  await expect(backUp(url, file)).rejects.toThrow('already exists');
  expect(readFileSync(file, 'utf8')).toBe('mine');
  await expect(backUp(url, join(file, 'below'))).rejects.toThrow('part of the path is not a folder');
});

test('a database that is not empty is refused and keeps its rows', async () => {
  const url = await scratchDatabase('migrated');
  const before = await allRows(url);
  await expect(restoreBackup(url, releasedBackup)).rejects.toThrow('is not empty');
  expect(await allRows(url)).toEqual(before);
});

test('a failed or refused restore leaves the database empty for another try', async () => {
  const url = await scratchDatabase('empty');
  const broken = await edited((text) => text.replace(/\\\.\n$/, 'not a job\n\\.\n'));
  await expect(restoreBackup(url, broken)).rejects.toThrow('Nothing was restored.');
  const newer = await edited((text) => text.replace('"],"queue"', '","29990101000000_later"],"queue"'));
  await expect(restoreBackup(url, newer)).rejects.toThrow('a newer version of Quorum Dojo made it');
  await expect(restoreBackup(url, await edited((text) => text.replace('"queue":46', '"queue":9999')))).rejects.toThrow(
    'job queue',
  );
  expect(await allRows(url)).toEqual({});
  await expect(backUp(url, newFile())).rejects.toThrow('nothing to back up');
  await restoreBackup(url, releasedBackup);
});

test('a restore builds the queue in the backup’s version, with the same columns', async () => {
  const url = await scratchDatabase('empty');
  const file = newFile();
  expect(await restoreBackup(url, releasedBackup)).toEqual([]);
  expect(await query(url, waitingJobs)).toHaveLength(9);
  await backUp(url, file);
  const { queue, tables } = (await verifyBackup(releasedBackup)).manifest;
  expect((await verifyBackup(file)).manifest).toMatchObject({ queue, tables });
});

test('a table or column that the operator added comes back as text', async () => {
  const original = await scratchDatabase('migrated');
  const copy = await scratchDatabase('empty');
  const file = newFile();
  await query(
    original,
    `create table "my ""notes" (n serial); insert into "my ""notes" default values; alter table "Account" add room int`,
  );
  await backUp(original, file);
  expect(await restoreBackup(copy, file)).toEqual(['Account.room', 'my "notes']);
  expect(await allRows(copy)).toEqual(await allRows(original));
});

test('a restore keeps the class lists, but sends no grades and no mail that was waiting in the backup', async () => {
  const original = await scratchDatabase('migrated');
  const copy = await scratchDatabase('empty');
  const file = newFile();
  await query(
    original,
    `with account as (insert into "Account" (id, email, name) values (gen_random_uuid(), 'a@example.org', 'A') returning *)
    insert into "Mail" (kind, email, "accountId", state, "createdAt", "dueAt")
    select 'confirmation', email, id, state, now(), now() from account, unnest('{waiting,sent}'::"MailState"[]) as state;
    insert into "Cohort" (id, name, "joinCode") values (gen_random_uuid(), 'Autumn', 'code');
    insert into "Platform" (id, name, code, "createdAt") select id, 'Moodle', 'code', now() from "Cohort";
    insert into "PlatformCourse" (id, "platformId", "cohortId", deployment, context, title, "dueAt")
    select id, id, id, '1', '2', 'Systems', now() from "Cohort";
    update "PlatformCourse" set "passedOver" = '{hash}';
    insert into "PlatformLearner" (id, "courseId", subject) select id, id, '7' from "Cohort"`,
  );
  await backUp(original, file);
  await restoreBackup(copy, file);
  expect(await query(copy, 'select subject, "passedOver" from "PlatformLearner", "PlatformCourse"')).toEqual([
    { subject: '7', passedOver: ['hash'] },
  ]);
  expect(await query(copy, 'select state::text from "Mail" order by 1')).toEqual([
    { state: 'failed' },
    { state: 'sent' },
  ]);
  expect(await query(copy, 'select title, "dueAt" from "PlatformCourse"')).toEqual([{ title: 'Systems', dueAt: null }]);
});
