/** One term, from the registrar's workbook to the gradebook. @slow */
import { readFile } from 'node:fs/promises';
import Papa from 'papaparse';
import writeExcelFile from 'write-excel-file/node';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount, signIn } from './harness/data/account.ts';
import { breakVotes } from './harness/data/broken-vote.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { passCodingKatas, sentences } from './harness/data/completion.ts';
import { correctElection } from './harness/data/sources.ts';
import { CoursePage } from './harness/pages/course.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const raft = 'raft-election';
const payments = 'idempotent-payments';
const newcomer = 'ines@example.test';
const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000);

test.afterEach(async ({ database }) => {
  await removeCohorts(database);
  for (const left of await database.account.findMany({ where: { email: newcomer } }))
    await removeAccount(database, left);
});

/** Counts in SQL, from the stored work alone, and shares no code with the gradebook. */
const countInSql = (database: PrismaClient, cohort: string) => database.$queryRaw<object[]>`
  with work as (
    select i."studentId", c.kata, c.title, c.points, c.due::timestamp at time zone k."timeZone" + interval '1 minute' as due,
      (select min(s."createdAt") from "Submission" s join "Attempt" a on a.id = s."attemptId"
        where s."accountId" = i."accountId" and s.kata = c.kata and s.outcome = 'passed'
          and s."createdAt" <= a."deadlineAt") as passed,
      (select min(w."createdAt") from "Writing" w join "Review" r on r."writingId" = w.id and r.outcome = 'accepted'
        where w."accountId" = i."accountId" and w.kata = c.kata and w.kind = 'explanation') as explained,
      (select min(w."createdAt") from "Writing" w
        where w."accountId" = i."accountId" and w.kata = c.kata and w.kind = 'argument') as argued,
      k."timeZone" as zone
    from "Invitation" i join "Cohort" k on k.id = i."cohortId" join "Assignment" c on c."cohortId" = k.id and c."isSet"
    where k.id = ${cohort}::uuid and i."accountId" is not null
  ), met as (
    select *, case when passed is not null and (explained is not null or title is not null)
      and (argued is not null or kata = ${raft}) then greatest(passed, explained, argued) end as at
    from work
  )
  select "studentId" as id, kata, (case when at is null then 0 else points end)::text as points,
    coalesce(to_char(at at time zone zone, 'YYYY-MM-DD"T"HH24:MI":00"'), '') as met,
    case when coalesce(at, now()) >= due then 'yes' else 'no' end as late
  from met order by 1, 2`;

test('an instructor runs a term, and the gradebook agrees with a count in SQL', async ({
  page: learner,
  anotherBrowser,
  installation,
  account,
  other: punctual,
  database,
}) => {
  const cohort = await makeCohort(database, account, punctual);
  await database.account.update({ where: { id: punctual.id }, data: { emailConfirmedAt: new Date() } });
  const page = await (await anotherBrowser()).newPage();
  await signIn(page.context(), installation, account);
  const workbench = new Workbench(learner);

  await test.step('the instructor imports the registrar’s workbook', async () => {
    const rows = [
      ['Distributed systems: class list'],
      ['Student ID', 'Last Name', 'First Name', 'Advisor Email', 'Student Email', 'Section', 'Status'],
      ['0041', 'Learner', 'Ada', 'a@staff.test', punctual.email, 'A', 'Enrolled'],
      ['0042', 'Carvalho', 'Inês', 'b@staff.test', newcomer, 'B', 'Enrolled'],
      ['0043', 'Turing', 'Alan', 'c@staff.test', 'alan@example.test', 'B', 'Enrolled'],
      ['0044', 'Hopper', 'Grace', 'd@staff.test', 'grace@example.test', 'A', 'Dropped'],
    ];
    const buffer = await writeExcelFile(rows).toBuffer();
    await page.goto(`/cohorts/${cohort}/people`);
    await page.getByLabel('Roster file').setInputFiles({ name: 'list.xlsx', mimeType: 'application/zip', buffer });
    await page.getByRole('button', { name: 'Import 3 people' }).click();
    await expect(page.getByText('3 people added.')).toBeVisible();
    const { code } = await database.invitation.findFirstOrThrow({ where: { cohortId: cohort, email: newcomer } });
    await learner.goto(`/invited/${code}`);
    await learner.getByLabel('Password', { exact: true }).fill('a sentence that is fine');
    await learner.keyboard.press('Enter');
    await expect(learner).toHaveURL('/');
  });

  await test.step('the instructor edits one of two assignments, and the other keeps the earlier rules', async () => {
    const removed = ['logical-clocks', 'outage-postmortem'].map((kata) => ({ kata, isSet: false }));
    const create = [...removed, { kata: payments, points: 40, due: '2098-03-08T23:59' }];
    await database.cohort.update({
      where: { id: cohort },
      data: { timeZone: 'Asia/Kolkata', assignments: { create } },
    });
    await page.goto(`/cohorts/${cohort}/course?edit=${raft}`);
    const course = new CoursePage(page);
    await course.fill({ Points: '60', Due: daysAgo(1).toISOString().slice(0, 10) });
    await expect(course.form).toContainText('its points no longer need the one-sentence explanation');
    await course.save();
  });

  // Ada submitted everything three days ago, before Raft was due. Her review comes only today.
  await passCodingKatas(database, punctual, { bothClocks: false });
  await database.writing.create({
    data: {
      accountId: punctual.id,
      kata: payments,
      words: 25,
      complete: true,
      createdAt: daysAgo(3),
      kind: 'explanation',
      text: Buffer.from(JSON.stringify({ sentence: sentences[payments] })),
    },
  });

  await test.step('a stuck learner asks, and the instructor answers from the cohort’s page', async () => {
    await breakVotes(database, await database.account.findUniqueOrThrow({ where: { email: newcomer } }), 1);
    await page.goto(`/cohorts/${cohort}`);
    await workbench.open(`/katas/${raft}`);
    await learner.getByRole('button', { name: 'Ask for help', exact: true }).click();
    await learner.getByRole('textbox', { name: 'Your question' }).fill('Why must my vote be on disk first?');
    await learner.getByRole('button', { name: 'Send question' }).click();
    await learner.getByRole('button', { name: 'Close dialog' }).click();

    const asking = page.getByRole('group', { name: 'Asking for help' });
    await expect(asking).toContainText('on disk first');
    await takeScreenshots(page, 'term-asking');
    await asking.getByRole('link', { name: 'Inês Carvalho' }).click();
    await page.getByRole('textbox', { name: 'Your answer' }).fill('After a crash, you could vote again.');
    await page.getByRole('button', { name: 'Send answer' }).click();
    await learner.getByRole('link', { name: 'Read answer' }).click();
    await expect(learner.getByRole('dialog')).toContainText('After a crash, you could vote again.');
    await learner.getByRole('button', { name: 'Close dialog' }).click();
  });

  await test.step('the learner passes late, and the instructor accepts Ada’s sentence', async () => {
    await workbench.judge(correctElection, 'passed');
    await page.goto(`/reviews/explanations/${payments}?cohort=${cohort}`);
    await page.getByRole('button', { name: 'Accept 1 ticked' }).click();
    await expect(page.getByText('You accepted 1 sentence')).toBeVisible();
    await learner.goto('/');
    await expect(learner.getByRole('region', { name: /^Your course/ })).toContainText('60 of 100 points');
    await expect(learner.locator('[data-date=submitted-late]')).toHaveCount(1);
    await takeScreenshots(learner, 'term-home');
  });

  await page.goto(`/cohorts/${cohort}`);
  await expect(page.getByRole('row', { name: /Inês Carvalho/ })).toContainText('late');
  await expect(page.getByRole('row', { name: /Ada Learner/ })).not.toContainText('late');
  await takeScreenshots(page, 'term-board');
  await page.getByRole('button', { name: 'Export' }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Gradebook as CSV' }).click();
  const text = await readFile(await (await saved).path(), 'utf8');
  const { data } = Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true });
  expect(data).toMatchObject([
    { student_id: '0041', section: 'A', name: 'Ada Learner', total: '100', raft_election_late: 'no' },
    { student_id: '0043', section: 'B', name: 'Alan Turing', total: '', note: 'not joined' },
    { student_id: '0042', section: 'B', name: 'Inês Carvalho', total: '60', raft_election_late: 'yes' },
  ]);
  const figures = [data[0]!, data[2]!].flatMap((row) =>
    [payments, raft].map((kata) => {
      const cell = (name: string) => row[`${kata.replace('-', '_')}_${name}`];
      return { id: row['student_id'], kata, points: cell('points'), met: cell('met_at'), late: cell('late') };
    }),
  );
  expect(figures).toEqual(await countInSql(database, cohort));
});
