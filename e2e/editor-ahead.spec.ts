/** What a browser fetches before a learner asks for it: the editor, but no other page and no secret. @slow */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename } from 'node:path';
import type { APIResponse, Response } from '@playwright/test';
import { levelSets } from '#content/level-sets.ts';
import { root } from '#ops/build/root.ts';
import { canaries, findLeaks } from '#ops/checks/bundle-secrets.ts';
import { correctPayments } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

/** Words from Python's starters, contracts and prompts. */
const pythonTexts = ['raise NotImplementedError', '@dataclass', 'local_event', 'voted_for', 'handle_payment'];
/** Words from its tokenizer, checker and formatter. */
const pythonScripts = ['nonlocal', 'publishDiagnostics', '__wbindgen'];
/** Words from Go's starters, contracts and prompts, and one from its tokenizer. */
const goTexts = ['package solution', 'clocks.Process', 'ConcurrentPairs', 'VotedFor', 'HandlePayment', 'complex128'];

const firstVisit = test.extend({
  languageService: true,
  // The usual context keeps its cache from test to test.
  context: async ({ browser, baseURL }, provide) => {
    const context = await browser.newContext({ baseURL });
    await provide(context);
    await context.close();
  },
});

interface Download {
  url: string;
  text: string;
}

/** An event stream has no text, and keeps this waiting until its page is gone. */
const downloadOf = async (response: Response | APIResponse): Promise<Download> => ({
  url: response.url(),
  text: await response.text().catch(() => ''),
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

firstVisit(
  'home prefetches no page, and a kata’s page fetches its editor once, before Start, but no secret',
  async ({ signedIn: page, installation }, testInfo) => {
    const { url, asked, stop } = await startNotingProxy(installation.url);
    const editorFiles = () =>
      asked.flatMap((path) => /^\/_next\/static\/editor\/(.+)-\w+(\.\w+)$/.exec(path)?.slice(1).join('') ?? []).sort();
    const answers: Promise<Download>[] = [];
    page.on('response', (response) => {
      if (response.url().startsWith('http') && response.status() === 200) answers.push(downloadOf(response));
    });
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
      // Each file costs the site a request from everybody in the hall.
      const chunks = asked.filter((path) => path.startsWith('/_next/static/chunks/'));
      expect(chunks.filter((path) => path.endsWith('.css'))).toHaveLength(1);
      expect(chunks.length).toBeLessThanOrEqual(15);
      // One schema that esbuild cannot drop would bring in all of zod, which the page has already.
      for (const path of asked.filter((one) => /editor\/(bundle|prettier|runner|world).+\.js$/.test(one)))
        expect((await (await page.request.get(path)).text()).includes('ZodError'), path).toBe(false);

      const more = workbench.prompt.getByRole('button', { name: /^Show (a|another) hint/ });
      while (await more.isVisible()) await more.click();
      await workbench.paste(correctPayments);
      await page.keyboard.press(`Control+'`);
      await workbench.expectRun('ran');
      await page.goto(url);
    } finally {
      stop();
    }

    await test.step('a TypeScript learner has downloaded nothing of the judge, Python or Go', async () => {
      for (const kata of ['logical-clocks', 'raft-election'])
        answers.push(page.request.get(`/katas/${kata}?language=typescript`).then(downloadOf));
      const texts = await Promise.all(answers);
      const scripts = texts.filter(({ url, text }) => url.includes('/_next/') && text.length > 0);
      expect(scripts.length).toBeGreaterThan(10);
      for (const [index, { url, text }] of texts.entries())
        writeFileSync(testInfo.outputPath(`${index}-${basename(new URL(url).pathname)}.txt`), text);
      // A kata's page names the goal of its first level, and nothing else of it.
      const goals = levelSets.map(({ levels }) => levels[0]!.title);
      expect(findLeaks(testInfo.outputDir, canaries(root)).filter(({ canary }) => !goals.includes(canary))).toEqual([]);

      const foreign = texts.flatMap(({ url, text }) =>
        [...pythonTexts, ...pythonScripts, ...goTexts]
          .filter((word) => text.includes(word))
          .map((word) => `${word} in ${url}`),
      );
      expect(foreign).toEqual([]);
      expect(asked.filter((path) => /editor\/(python|pyright|ruff|go\b)/.test(path))).toEqual([]);
    });
  },
);

// Without the language service, a test's browser says that it saves data.
test('data saving stops the workers’ prefetch, and a failed editor loads again without a reload', async ({
  signedIn: page,
}) => {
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
