/** The load benchmark imitates the editor, and would go on measuring an old one unless a test compared the two. @slow */
import { join } from 'node:path';
import { openBrowser, type Sent } from '#ops/benchmarks/load/people/browser.ts';
import { readDialect } from '#ops/benchmarks/load/people/dialect.ts';
import { createLedger } from '#ops/benchmarks/load/people/ledger.ts';
import { recordTour } from '#ops/benchmarks/load/people/tour.ts';
import { openWorkbench } from '#ops/benchmarks/load/people/workbench.ts';
import { sessionCookie, signIn } from './harness/data/account.ts';
import { correct, mutant } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test.use({ languageService: true });

const kata = 'logical-clocks';
const wrong = mutant('receive-does-not-tick.ts').source;

/** A request without its ids and values. Nothing for a file, which each browser's cache decides about. */
function shapeOf({ method, path, headers = {}, body }: Sent): string[] {
  const address = path.replace(/[?&]_rsc.*/, '').replace(/[0-9a-f-]{36}/, 'ID');
  const fields = Object.keys((Array.isArray(body) ? body[0] : body) ?? {}).sort();
  const how = headers['next-action'] ?? ('rsc' in headers ? 'data' : '');
  return /\.\w+($|\?)/.test(address) ? [] : [[method, address, how, ...fields].join(' ')];
}

// It checks a benchmark, not the product.
test('the load benchmark’s learners send what the editor sends @full', async ({
  browser: chromium,
  installation,
  account,
  other,
}) => {
  // A first visit needs an empty cache.
  const context = await chromium.newContext({ baseURL: installation.url });
  await signIn(context, installation, account);
  const page = await context.newPage();
  const [real, imitated] = [[] as string[], [] as string[]];
  page.on('request', (request) => {
    if (!request.url().startsWith(installation.url)) return;
    const path = request.url().slice(installation.url.length);
    real.push(...shapeOf({ method: request.method(), path, headers: request.headers(), body: request.postDataJSON() }));
  });
  const expectTheSame = async (): Promise<void> => {
    await expect.poll(() => real.toSorted()).toEqual(imitated.toSorted());
  };

  const dialect = readDialect(join(import.meta.dirname, '..'));
  const tour = await recordTour(page, kata, dialect);
  const files = [tour.arrive, tour.enter, tour.begin].flatMap(({ then }) => then.map(({ path }) => path)).join(' ');
  for (const file of [/\.css/, /\.woff2/, /typescript\.worker/, /runner-/, /world_/, /frame-/])
    expect(files).toMatch(file);
  const { name, value } = await sessionCookie(installation, other);
  const browser = openBrowser(installation.url, `${name}=${value}`, (sent) => imitated.push(...shapeOf(sent)));
  const seat = { browser, ledger: createLedger(), dialect, kata, tour };
  try {
    const [simulated, editor] = [await openWorkbench(seat), new Workbench(page)];
    for (const visit of [...tour.others, tour.refresh]) await browser.load(visit.page);
    await simulated.reload();
    await expectTheSame();

    const work = (source: string) => ({ kata, language: 'typescript', source }) as const;
    const saveAndRun = async (source: string): Promise<void> => {
      simulated.change(work(source));
      await Promise.all([simulated.flush(), editor.paste(source)]);
      await editor.expectSaved('saved');
      await page.keyboard.press(`Control+'`);
    };
    // The browser plays a run itself, but leaves a syntax error to the server.
    await saveAndRun(`${wrong}console.log(['played', 'here'].join(' '));\n`);
    await expect(page.getByText('played here').first()).toBeAttached();
    await expectTheSame();
    await saveAndRun(`${wrong}}\n`);
    await simulated.runOnServer(work(wrong));
    await expectTheSame();

    // A failure, the first pass, and another pass.
    for (const source of [`${wrong}// again\n`, correct, `${correct}// again\n`]) {
      simulated.change(work(source));
      await Promise.all([simulated.submit(work(source), false), editor.paste(source).then(() => editor.submit())]);
      await expectTheSame();
    }
    expect(seat.ledger.errors).toEqual({});
  } finally {
    browser.close();
    await context.close();
  }
});
