// @slow
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test.use({ languageService: true });

// editor-python.spec.ts also starts a checker again once there is a connection.
test('TypeScript’s worker starts without a reload once the connection is back @full', async ({
  signedIn: page,
  context,
}) => {
  const workbench = new Workbench(page);
  let refused = 0;
  // Intercepts every worker's first script. page.route alone does not see workers' requests.
  await context.route('**/_next/static/editor/*.worker-*', (route) => {
    // The page also fetches these files ahead.
    if (route.request().resourceType() !== 'fetch') refused += 1;
    return route.abort('internetdisconnected');
  });
  await workbench.open();
  await expect(workbench.editor).toContainText('TypeScript starting');
  await expect.poll(() => refused).toBeGreaterThan(0);
  await context.unroute('**/_next/static/editor/*.worker-*');
  await page.evaluate(() => window.dispatchEvent(new Event('online')));
  await workbench.untilTyped(/TypeScript ready/);
});
