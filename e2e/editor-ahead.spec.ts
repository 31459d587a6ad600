/** What a browser fetches before a learner asks for it: the editor, and no other page. @slow */
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test.use({
  languageService: true,
  // The usual context keeps its cache from test to test.
  context: async ({ browser, baseURL }, provide) => {
    const context = await browser.newContext({ baseURL });
    await provide(context);
    await context.close();
  },
});

/** Notes what reaches the site. A page's own events would also report the files that came from its cache. */
async function startNotingProxy(site: string) {
  const asked: string[] = [];
  const server = createServer((arrived, response) => {
    const { url = '/', method, headers } = arrived;
    const passed = request(new URL(url, site), { method, headers }, (answer) => {
      asked.push(url);
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers));
    });
    arrived.pipe(passed.on('error', () => response.destroy()));
    response.on('close', () => passed.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = Object.assign(new URL(site), { port: String((server.address() as AddressInfo).port) }).origin;
  return { url, asked, stop: () => server.close().closeAllConnections() };
}

test('home prefetches no page, and a kata’s page fetches its editor once, before Start', async ({
  signedIn: page,
  installation,
}) => {
  const { url, asked, stop } = await startNotingProxy(installation.url);
  const editorFiles = () =>
    asked.flatMap((path) => /^\/_next\/static\/editor\/(.+)-\w+(\.\w+)$/.exec(path)?.slice(1).join('') ?? []).sort();
  try {
    await page.goto(url);
    await page.locator('a[href="/katas/logical-clocks"]').first().hover();
    await page.waitForLoadState('networkidle');
    expect(asked.filter((path) => path.includes('_rsc='))).toEqual([]);
    expect(editorFiles()).toEqual([]);

    await page.goto(`${url}/katas/idempotent-payments`);
    const workers = ['editor.worker.js', 'prettier.worker.js', 'typescript.worker.js'];
    // None of Python's files is among them.
    const needed = ['bundle.css', 'bundle.js', 'codicon.ttf', ...workers].sort();
    await expect.poll(editorFiles).toEqual(needed);
    expect(page.workers()).toEqual([]);

    const workbench = new Workbench(page);
    await workbench.begin('practice');
    await workbench.untilTyped(/TypeScript ready/);
    expect(page.workers().map((worker) => worker.url())).toContainEqual(expect.stringContaining('prettier.worker'));
    // The runner comes with the attempt, before anyone chooses Run.
    await expect
      .poll(editorFiles)
      .toEqual([...needed, 'frame.html', 'runner.js', 'world_idempotent-payments.js'].sort());
    // One schema that esbuild cannot drop would bring in all of zod, which the page has already.
    for (const path of asked.filter((one) => /editor\/(bundle|prettier|runner|world).+\.js$/.test(one)))
      expect((await (await page.request.get(path)).text()).includes('ZodError'), path).toBe(false);
  } finally {
    stop();
  }
});

test('data saving stops the workers’ prefetch, and a failed editor loads again without a reload', async ({
  signedIn: page,
}) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  const ahead: string[] = [];
  page.on(
    'request',
    (one) => one.resourceType() === 'fetch' && one.url().includes('/static/') && ahead.push(one.url()),
  );
  await page.route('**/static/editor/bundle-*', (route) => route.fulfill({ status: 404 }));
  const workbench = new Workbench(page);
  await page.goto('/katas/logical-clocks');
  await workbench.ask('practice');
  await expect(workbench.editor.getByRole('alert').filter({ hasText: 'Couldn’t load the editor.' })).toBeVisible();

  await page.unroute('**/static/editor/bundle-*');
  await workbench.editor.getByRole('button', { name: 'Try again' }).click();
  await workbench.untilReady();
  await expect(workbench.editor.locator('.monaco-editor .view-lines')).toHaveCSS('white-space', 'nowrap');
  expect(ahead).toEqual([]);
});
