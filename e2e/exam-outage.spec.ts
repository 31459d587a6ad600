// @slow
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { graceMs } from '#contract/attempt/attempt.ts';
import { jobAddresses } from '#contract/job/submit.ts';
import { decodeText } from '#contract/text/codec.ts';
import { createPrisma } from '#prisma/client.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeAccount, signIn, type TestAccount } from './harness/data/account.ts';
import { makeCohort } from './harness/data/cohort.ts';
import { exportedPoints, inMinutes, kata, solution } from './harness/data/exam.ts';
import { passMinutes, tellOf } from './harness/data/time.ts';
import { expectNothingLeft, started } from './harness/installation/npm-start.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const patiently = { timeout: 120_000 };

test('killing the site, the worker and PostgreSQL across an exam’s end loses no acknowledged work @full', async ({
  browser,
  newInstallation: { command, url, dataDir, startAgain },
}) => {
  test.slow();
  const stored = (name: string) => readFileSync(join(dataDir, name), 'utf8').trim();
  const database = createPrisma(
    `postgresql://quorum_dojo:${stored('postgres-password')}@127.0.0.1:${stored('postgres-port')}/quorum_dojo`,
  );
  async function pageOf(account: TestAccount) {
    const context = await browser.newContext({ baseURL: url });
    await signIn(context, { url, authSecret: stored('auth-secret') }, account);
    return context.newPage();
  }
  const instructor = await makeAccount(database, true);
  const cohortId = await makeCohort(database, instructor);
  const exam = { cohortId, kata, opens: inMinutes(-1), due: inMinutes(60), points: 40, examMinutes: 30 };
  await database.assignment.create({ data: exam });

  async function sit() {
    const account = await makeAccount(database, false);
    await database.membership.create({ data: { cohortId, accountId: account.id, role: 'learner' } });
    const page = await pageOf(account);
    await page.goto('/exam');
    await page.getByRole('radio', { name: 'JavaScript' }).check();
    await page.getByRole('button', { name: 'Start the exam' }).click();
    const desk = new Workbench(page);
    await desk.untilReady();
    const { id } = await database.attempt.findFirstOrThrow({ where: { accountId: account.id } });
    return { email: account.email, attempt: id, page, desk };
  }
  const saver = await sit();
  await saver.page.goto('about:blank');
  const submitter = await sit();
  await submitter.page.goto('about:blank');
  const typist = await sit();
  await typist.desk.type('// Half of it');
  await typist.desk.expectSaved('saved');

  const deadlineMs = Date.now() + 20_000;
  for (const { id, deadlineAt } of await database.attempt.findMany()) {
    await passMinutes(database, id, (deadlineAt!.getTime() - deadlineMs) / 60_000);
    await tellOf(database, id);
  }
  await database.$disconnect();

  await test.step('everything dies just after a save and a submission were acknowledged', async () => {
    const headers = { origin: url };
    const code = { language: 'javascript', source: solution };
    const answers = await Promise.all([
      saver.page.request.put(`/api/drafts/${saver.attempt}`, {
        headers,
        data: { ...code, tab: randomUUID(), base: 0 },
      }),
      submitter.page.request.post(jobAddresses.submission, {
        headers,
        data: { ...code, kata, attempt: submitter.attempt },
      }),
    ]);
    command.clear();
    expect(answers.map((answer) => answer.ok())).toEqual([true, true]);
    await expectNothingLeft(command);
  });

  await test.step('a third learner types on until the time is up', async () => {
    await typist.desk.type(solution);
    await expect(typist.page.getByText('Time is up. Your last saved code')).toBeVisible(patiently);
    await expect.poll(Date.now).toBeGreaterThan(deadlineMs + graceMs);
  });

  await startAgain().printed(started);
  const room = await pageOf(instructor);
  const exported = () => exportedPoints(room.request, cohortId);

  await test.step('the acknowledged work earns its points, and is never exported as 0 meanwhile', async () => {
    const seen = new Set<string | undefined>();
    const watched = async () => {
      const points = await exported();
      seen.add(points[saver.email]).add(points[submitter.email]);
      return points;
    };
    await expect
      .poll(watched, patiently)
      .toEqual({ [saver.email]: '40', [submitter.email]: '40', [typist.email]: '0' });
    expect(seen).not.toContain('0');
    const { source } = await database.submission.findFirstOrThrow({ where: { attemptId: typist.attempt } });
    expect(decodeText(source)).toBe('// Half of it');
  });

  await test.step('the instructor reopens the attempts, and the text from the outage is there', async () => {
    await room.goto(`/cohorts/${cohortId}/exams/${kata}`);
    await room.getByRole('button', { name: 'More time for all' }).click();
    await room.getByLabel('Minutes', { exact: true }).fill('10');
    await takeScreenshots(room, 'more-time-for-all', expectAccessible);
    await room.getByRole('button', { name: /^Give time to [1-9] learners?$/ }).click();
    await expect(typist.page.getByRole('timer')).toContainText(/[89]:\d\d/, patiently);
    await typist.desk.untilReady();
    await typist.desk.submit();
    await expect.poll(exported, patiently).toMatchObject({ [typist.email]: '40' });
  });

  for (const page of [room, saver.page, submitter.page, typist.page]) await page.context().close();
  await database.$disconnect();
});
