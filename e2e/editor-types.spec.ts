// @slow
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { correct } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test.use({ languageService: true });

test('TypeScript runs in its own worker, reports where the code misses the contract, and logs nothing', async ({
  workbench,
}) => {
  const { page } = workbench;
  const complaints: string[] = [];
  page.on('pageerror', ({ message }) => complaints.push(message));
  page.on('console', (said) => ['error', 'warning'].includes(said.type()) && complaints.push(said.text()));
  await workbench.paste('export const verify = 1;\n');
  await workbench.untilTyped('TypeScript ready, 0 problems');
  // Nothing can be evaluated in the runner's hardened worker.
  const workers = page.workers().filter((worker) => !worker.url().startsWith('blob:null/'));
  expect(workers.length).toBeGreaterThan(0);
  const running = await Promise.all(workers.map((worker) => worker.evaluate(() => self.name)));
  expect(running).toContain('typescript');
  await expect(workbench.editor).toContainText('Process, simulate and concurrentPairs are not exported yet');
  await expect(workbench.editor).toContainText('verify has the wrong type');

  await test.step('the editor counts a type error, but still submits', async () => {
    await workbench.paste(`${correct}\nconst wrong: number = 'a word';\nthrow new Error(String(wrong));\n`);
    await workbench.untilTyped('TypeScript ready, 1 problem');
    await expect(workbench.editor.locator('.squiggly-error')).toBeVisible();
    await workbench.submit();
    await expect(await workbench.expectVerdict('crashed')).toContainText('a word');
  });

  await test.step('the page’s second editor completes, marks and undoes like the first', async () => {
    await page.evaluate(() => ((window as { same?: boolean }).same = true));
    await workbench.toAbout();
    await page.getByRole('banner').getByRole('link', { name: 'Katas' }).click();
    await page.getByRole('link', { name: 'Raft leader election', exact: true }).first().click();
    await page.waitForURL('**/katas/raft-election');
    await workbench.begin('practice');

    await workbench.paste("const wrong: number = 'a word';\n");
    await workbench.untilTyped('TypeScript ready, 1 problem');
    await expect(workbench.editor.locator('.squiggly-error')).toBeVisible();
    const before = 'import type { ';
    await workbench.paste(`${before} } from './raft-election';`);
    await workbench.untilTyped(/TypeScript ready/);
    await page.keyboard.press('Home');
    for (let column = 0; column < before.length; column++) await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Control+Space');
    const offered = page.locator('.suggest-widget.visible').getByRole('option');
    await expect(offered.filter({ hasText: 'Environment' }).first()).toBeVisible();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+Z');
    await expect(workbench.text).toContainText('const wrong');
    expect(await page.evaluate(() => (window as { same?: boolean }).same)).toBe(true);
  });

  await test.step('JavaScript counts and marks a misspelt name, and nothing else', async () => {
    await workbench.choose('javascript');
    await workbench.paste('export const last = [1].at(-1) + 1;\nconsole.log(lsat);');
    await workbench.untilTyped('JavaScript ready, 1 problem');
    await expect(workbench.editor.locator('.squiggly-error')).toHaveCount(1);
  });
  expect(complaints).toEqual([]);
});

// The test above also completes a name of the contract.
test('completion offers the names of the contract @full', async ({ workbench }) => {
  const { page } = workbench;
  const before = 'import type { ';
  await workbench.paste(`${before} } from './logical-clocks';`);
  await workbench.untilTyped(/TypeScript ready/);
  await page.keyboard.press('Home');
  for (let column = 0; column < before.length; column++) await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Control+Space');
  const offered = page.locator('.suggest-widget.visible').getByRole('option');
  await expect(offered.filter({ hasText: 'TraceEvent' })).toBeVisible();
  for (const name of ['Message', 'Stamp', 'TraceEvent', 'concurrentPairs', 'simulate', 'verify'])
    await expect(offered.filter({ hasText: name }).first()).toBeVisible();
});

test('the contract’s comments don’t follow a learner from practice into an attempt from memory', async ({
  workbench,
}) => {
  const { page } = workbench;
  const hoverOverVector = async () => {
    await workbench.type("const stamp: import('./logical-clocks').Stamp = { lamport: 1 };\nstamp.vector;");
    await workbench.untilTyped('TypeScript ready, 1 problem');
    await workbench.text.getByText('vector').hover();
    return page.locator('.monaco-hover', { hasText: 'number[]' }).innerText();
  };
  expect(await hoverOverVector()).toContain('Indexed by process');
  await workbench.toAbout();
  await workbench.begin('from-memory');
  expect(await hoverOverVector()).not.toContain('Indexed by process');
});

const fromMemory = [
  { language: 'typescript', begun: "declare const m: import('./logical-clocks').Message;\nm.", depth: '' },
  {
    language: 'javascript',
    begun: "/** @param {import('./logical-clocks').Message} m */\nconst f = (m) => m.",
    depth: ' @full',
  },
  { language: 'python', begun: 'from logical_clocks import Message\ndef f(m: Message): m.', depth: ' @full' },
];

for (const { language, begun, depth } of fromMemory)
  test(`from memory, ${language} keeps its types, and only one’s own text can be pasted${depth}`, async ({
    signedIn: page,
  }) => {
    const workbench = new Workbench(page);
    const { keyboard } = page;
    await workbench.open(`/katas/logical-clocks?language=${language}`, 'from-memory');
    await workbench.untilTyped(/ready, 0 problems/);
    await expect(workbench.editor).not.toContainText('simulate');
    await takeScreenshots(page, `from-memory-${language}`, expectAccessible);
    await workbench.prompt.getByRole('tab', { name: 'Contract' }).click();
    await expect(workbench.prompt.locator('.contract')).toContainText('TraceEvent');
    expect(await (await page.request.get(page.url())).text()).not.toContain('Indexed by process');

    await workbench.type(begun);
    for (const key of ['Escape', 'Control+A', 'Control+X']) await keyboard.press(key);
    await expect(workbench.text).toHaveText('');
    await keyboard.press('Control+V');
    await expect(workbench.text).toContainText('Message');
    await keyboard.press('Control+Space');
    await expect(page.locator('.suggest-widget.visible')).toContainText('lamport');

    await page.context().grantPermissions(['clipboard-write']);
    await page.evaluate(() => navigator.clipboard.writeText('smuggled'));
    await keyboard.press('Control+V');
    await expect(workbench.editor).toContainText('You can paste only text that you copied in this attempt.');
    await expect(workbench.text).not.toContainText('smuggled');
  });
