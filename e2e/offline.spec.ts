// @slow
import { correct } from './harness/data/sources.ts';
import { expect, test } from './harness/test.ts';

test('submitting offline says so, loses nothing, and works once the connection is back', async ({
  workbench,
  context,
}) => {
  await workbench.paste(correct);
  await context.setOffline(true);
  await workbench.submit();
  const alert = workbench.verdict.getByRole('alert');
  await expect(alert).toContainText('Couldn’t reach the server. Your code is kept in this browser');
  await expect(workbench.text).not.toBeEmpty();
  await context.setOffline(false);
  await expect(alert).toContainText('You’re back online.');
  await alert.getByRole('button', { name: 'Try again' }).click();
  await workbench.expectVerdict('passed');
  await expect(alert).toHaveCount(0);
});
