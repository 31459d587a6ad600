/** `npm run e2e [-- playwright's arguments]`: the browser tests alone, on the site as it is built now. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { runCommand } from '#contract/command/failure.ts';
import { ensurePython } from '../build/build-python.ts';
import { requireChromium } from '../build/chromium.ts';
import { ensure, ensureGenerated, site } from '../build/products.ts';
import { root } from '../build/root.ts';
import { testFilter } from './test-filter.ts';
import { whyMissing } from './test-needs.ts';
import { distDirForTests } from './test-site.ts';

await runCommand(async () => {
  const log = (line: string): void => console.log(line);
  await ensureGenerated(log);
  await ensurePython(log);
  const whyNoGo = await whyMissing('go', log);
  if (whyNoGo !== undefined) log(`Skipping the tests that need Go: ${whyNoGo}`);
  process.env.NEXT_DIST_DIR = distDirForTests();
  await ensure(site(), log);
  const playwright = join(root, 'node_modules/.bin/playwright');
  const env = { SCREENSHOTS: '1', ...process.env, CHROMIUM_PATH: await requireChromium(log) };
  const ran = spawnSync(playwright, ['test', ...process.argv.slice(2).map(testFilter)], { env, stdio: 'inherit' });
  process.exit(ran.status ?? 1);
});
