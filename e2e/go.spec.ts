// @slow
import { mutantOf } from '#content/testing/mutants.ts';
import { takeScreenshots } from './harness/browser/looks.ts';
import { expectNoJavaScript, readKataFile } from './harness/language-walk.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'election-on-etcd';
const correct = readKataFile(kata, 'solutions/session-context.go');

test('a learner fails and then passes the election on etcd in Go @go', async ({ signedIn: page }) => {
  const workbench = new Workbench(page);
  await workbench.open(`/katas/${kata}?language=go`);
  const { source } = await mutantOf(kata, 'defers-following.go');
  const line = source.split('\n').findIndex((text) => text.includes('Etcd.Revoke(')) + 1;

  await workbench.paste(source);
  await page.keyboard.press("Control+'");
  await expectNoJavaScript(await workbench.expectRun('ran'));

  await workbench.submit();
  const verdict = await workbench.expectVerdict('failed');
  await expect(verdict).toContainText(/It still led when Revoke removed its key.*It called Follow only/);
  await expect(verdict).toContainText(`line ${line}`, { ignoreCase: true });
  await expectNoJavaScript(verdict, source);
  await takeScreenshots(page, 'go-failed');

  await workbench.judge(correct, 'passed');
  await takeScreenshots(page, 'go-passed');

  await test.step('starting the clock from practice keeps Go', async () => {
    await workbench.toAbout();
    await expect(workbench.choice('Go')).toBeChecked();
    await workbench.begin('timed');
    await expect(workbench.editor).toContainText('solution.go');
  });
});
