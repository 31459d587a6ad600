// @slow
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { cohortName, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { brokenRule, failedVerdict } from './harness/data/failed-verdict.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

const notice = 'We stop at 11:40. The <b>lab</b> moves to room 4 next week.';
const note = 'A receive is an event too. What happens to `vector[id]` after the merge?';

test('an instructor lands on their cohort, and their notice and note reach a learner who is typing', async ({
  signedIn: learner,
  account,
  other,
  anotherBrowser,
  installation,
  database,
}) => {
  const cohort = await makeCohort(database, other, account);
  const { id: attemptId, accountId, kata } = await someAttempt(database, account.id);
  const code = { language: 'typescript', source: Buffer.from('export class Process {}') };
  await database.submission.create({
    data: { attemptId, accountId, kata, ...code, state: 'done', verdict: failedVerdict },
  });
  const teaching = await anotherBrowser();
  await signIn(teaching, installation, other);
  const instructor = await teaching.newPage();
  const workbench = new Workbench(learner);
  await Promise.all([workbench.open(), instructor.goto('/')]);
  await expect(instructor).toHaveURL(`/cohorts/${cohort}`);
  const notices = learner.getByRole('region', { name: 'Notices' });
  const post = async (button: string, text: string) => {
    await instructor.getByRole('button', { name: button }).click();
    await instructor.getByRole('textbox', { name: 'Notice for all learners' }).fill(text);
    await instructor.keyboard.press('Control+Enter');
    await expect(notices).toContainText(text);
  };

  await test.step('a notice moves neither the code nor the focus, and a dismissed one returns if it changes', async () => {
    await workbench.type('// before');
    const { x, y } = (await workbench.text.boundingBox())!;
    await post('Post notice', 'Ten minutes left.');
    expect(await workbench.text.boundingBox()).toMatchObject({ x, y });
    await notices.getByRole('button', { name: `Dismiss the notice for ${cohortName}` }).click();
    await expect(notices).toBeHidden();
    await post('Edit notice', notice);
    await learner.keyboard.insertText(' and after');
    await expect(workbench.text).toContainText('// before and after');
  });

  await test.step('a note joins the verdict that is on the screen', async () => {
    await instructor.goto(`/cohorts/${cohort}/rules/${kata}/${brokenRule}`);
    await instructor.getByRole('textbox', { name: 'Note to learners' }).fill(note);
    await instructor.getByRole('button', { name: 'Save note' }).click();
    await expect(workbench.verdict).toContainText(`From your instructors in ${cohortName}`);
    await expect(workbench.verdict).toContainText(note.replaceAll('`', ''));
    await takeScreenshots(learner, 'notice-and-note', expectAccessible);
    await instructor.getByRole('button', { name: 'Remove note' }).click();
    await expect(workbench.verdict).not.toContainText('From your instructors');
  });

  await test.step('the home page has the notice, and the instructor has the solutions without a pass', async () => {
    await Promise.all([learner.goto('/'), instructor.getByRole('link', { name: 'Solutions' }).click()]);
    await expect(notices).toContainText(notice);
    await expect(instructor.getByRole('figure')).toContainText('class Process');
    await takeScreenshots(instructor, 'solutions-taught', expectAccessible);
  });
});
