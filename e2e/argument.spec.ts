// @slow
import { byDepth } from '#contract/testing/depth.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { newestOf } from './harness/data/attempts.ts';
import { passMinutes } from './harness/data/time.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test('payments counts the handler’s lines during typing, and submits the argument with the attempt', async ({
  signedIn,
  account,
  database,
}) => {
  const workbench = new Workbench(signedIn);
  await workbench.open('/katas/idempotent-payments', 'timed');
  const lines = workbench.editor.locator('[data-lines]');
  await expect(lines).toHaveText('5 of 29 lines');
  const body = Array.from({ length: 28 }, (_, line) => `  a(${line});`).join('\n');
  await workbench.paste(`export async function handlePayment() {\n${body}\n}`);
  await expect(lines).toHaveText('30 of 29 lines');
  await expect(lines).toHaveClass(/text-ochre/);

  await workbench.editor.getByRole('button', { name: 'Argument' }).click();
  const argument = workbench.editor.getByRole('textbox', { name: /Argument/ });
  const tooLong = 'word '.repeat(byDepth(4100, 20_000));
  await argument.fill(tooLong);
  await expect(workbench.editor.getByText('Keep your argument to 20,000 characters or fewer.')).toBeVisible();
  await expect(argument).toHaveValue(tooLong);
  const togglePreview = () => workbench.editor.getByRole('button', { name: /Preview/ }).click();
  await argument.fill('>'.repeat(3000));
  await togglePreview();
  await expect(workbench.editor.getByRole('region', { name: 'Argument preview' })).toContainText('appears as typed');
  await togglePreview();
  await argument.fill(`A retry **cannot** charge twice. ${'word '.repeat(44)}`);
  await expect(workbench.editor).toContainText('49 of 50 words');
  await takeScreenshots(signedIn, 'attempt-argument', expectAccessible);
  await signedIn.getByRole('banner').getByRole('button', { name: 'End' }).click();
  await expect(signedIn.getByRole('dialog').getByRole('button')).toHaveText(['End anyway', 'Write the argument']);
  await signedIn.keyboard.press('Enter');
  await expect(argument).toBeFocused();
  await argument.press('End');
  await argument.pressSequentially(' fifty');
  await expect(workbench.editor).toContainText('50 of 50 words');
  await togglePreview();
  await expect(workbench.editor.getByRole('region', { name: 'Argument preview' }).locator('strong')).toHaveText(
    'cannot',
  );
  await signedIn.getByRole('banner').getByRole('button', { name: 'End' }).click();
  await signedIn.getByRole('dialog').getByRole('button', { name: 'Submit and end' }).click();
  await expect(workbench.start).toContainText('You ended the attempt');
  const writings = await database.writing.findMany({ where: { accountId: account.id } });
  expect(writings.map(({ kind, words }) => [kind, words])).toEqual([['argument', 50]]);
});

// attempt-end.spec.ts shows two other ends by the deadline, and the worker's tests submit an argument alone.
test('the start page says so if the deadline submitted an argument without code @full', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  await workbench.open('/katas/idempotent-payments', 'timed');
  await workbench.editor.getByRole('button', { name: 'Argument' }).click();
  await workbench.editor.getByRole('textbox', { name: /Argument/ }).fill('word '.repeat(60));
  await workbench.expectSaved('saved');
  const { id } = await newestOf(database, account);
  await passMinutes(database, id, 31);
  await expect.poll(async () => (await newestOf(database, account)).end, { timeout: 60_000 }).toBe('expired');
  await page.reload();
  await expect(workbench.start).toContainText('Time ran out, and your argument was submitted without code.');
  await takeScreenshots(page, 'attempt-argument-alone', expectAccessible);
});
