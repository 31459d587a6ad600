// @slow
import { mutantOf } from '#content/testing/mutants.ts';
import { takeScreenshots } from './harness/browser/looks.ts';
import { readKataFile } from './harness/language-walk.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'logical-clocks';
const correct = readKataFile(kata, 'solutions/structs-and-slices.go');

test('a learner fails and then passes a kata in Go @go', async ({ signedIn: page }) => {
  const workbench = new Workbench(page);
  await workbench.open(`/katas/${kata}?language=go`);

  const verdict = await workbench.judge((await mutantOf(kata, 'merges-into-the-range-variable.go')).source, 'failed');
  await expect(verdict).toContainText(/In Receive, which starts on line \d+\./);
  await takeScreenshots(page, 'go-failed');

  await workbench.judge(correct, 'passed');
  await takeScreenshots(page, 'go-passed');

  await test.step('starting the clock from practice keeps Go', async () => {
    await workbench.toAbout();
    await expect(workbench.start.getByRole('radio', { name: 'Go', exact: true })).toBeChecked();
    await workbench.begin('timed');
    await expect(workbench.editor).toContainText('solution.go');
  });
});
