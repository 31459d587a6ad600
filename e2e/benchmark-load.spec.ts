/** The load benchmark imitates the editor, and would go on measuring an old one unless a test compared the two. @slow */
import { openSignIn } from '#ops/benchmarks/load/people/arrive.ts';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { duePath } from '#contract/exam/due.ts';
import { presencePath } from '#contract/exam/presence.ts';
import { candidateOf, setExam } from '#ops/benchmarks/load/exam.ts';
import { openBrowser, type Sent } from '#ops/benchmarks/load/people/browser.ts';
import { readDialect } from '#ops/benchmarks/load/people/dialect.ts';
import { createLedger } from '#ops/benchmarks/load/people/ledger.ts';
import { programsOf } from '#ops/benchmarks/load/people/programs.ts';
import { recordExamTour, recordTour } from '#ops/benchmarks/load/people/record-tour.ts';
import type { Seat } from '#ops/benchmarks/load/people/seat.ts';
import type { Tour } from '#ops/benchmarks/load/people/tour.ts';
import { visit } from '#ops/benchmarks/load/people/visit.ts';
import { openWorkbench } from '#ops/benchmarks/load/people/workbench.ts';
import { enrol } from '#ops/benchmarks/load/rows.ts';
import { sessionCookie, signIn } from './harness/data/account.ts';
import { correct, mutant } from './harness/data/sources.ts';
import { passMinutes, tellOf } from './harness/data/time.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test as base } from './harness/test.ts';

const kata = 'logical-clocks';
const wrong = mutant('receive-does-not-tick.ts').source;
const root = join(import.meta.dirname, '..');

/** A request without its ids and values. Nothing for a file or a poll, which each browser's cache or timers decide about. */
function shapeOf({ method, path, headers = {}, body }: Sent): string[] {
  const address = path.replace(/\?.*/, '').replace(/[0-9a-f-]{36}/, 'ID');
  const fields = Object.keys((Array.isArray(body) ? body[0] : body) ?? {}).sort();
  const how = headers['next-action'] ?? ('rsc' in headers ? 'data' : '');
  if (/\.\w+$/.test(address) || [duePath, presencePath].includes(address)) return [];
  return [[method, address, how, ...fields].join(' ')];
}

const filesOf = ({ arrive, enter, begin }: Tour): string =>
  [arrive, enter, begin].flatMap((step) => step?.then.map(({ path }) => path) ?? []).join(' ');

/** A real browser with an empty cache, beside a simulated one. */
interface Pair {
  page: Page;
  /** The shapes of each one's requests since they were last the same. */
  real: string[];
  imitated: string[];
  simulate(session: string | null): Pick<Seat, 'browser' | 'ledger' | 'random'>;
  expectTheSame(): Promise<void>;
}

const test = base.extend<{ pair: Pair }>({
  pair: async ({ browser: chromium, installation: { url } }, provide) => {
    const context = await chromium.newContext({ baseURL: url });
    const page = await context.newPage();
    const real: string[] = [];
    const imitated: string[] = [];
    const ledger = createLedger();
    let browser: Seat['browser'] | undefined;
    page.on('request', (request) => {
      if (!request.url().startsWith(url)) return;
      const path = request.url().slice(url.length);
      real.push(
        ...shapeOf({ method: request.method(), path, headers: request.headers(), body: request.postDataJSON() }),
      );
    });
    await provide({
      page,
      real,
      imitated,
      simulate(session) {
        browser = openBrowser([url], session, (sent) => imitated.push(...shapeOf(sent)));
        return { browser, ledger, random: { fraction: () => 0 } };
      },
      async expectTheSame() {
        await expect(() => expect(real.toSorted()).toEqual(imitated.toSorted())).toPass({ timeout: 60_000 });
        expect(ledger.errors).toEqual({});
        real.length = imitated.length = 0;
      },
    });
    browser?.close();
    await context.close();
  },
});

test.use({ languageService: true });

// These check a benchmark, not the product.
test('the load benchmark’s learners send what the editor sends @full', async ({
  pair,
  installation,
  account,
  other,
}) => {
  test.slow();
  const { page, expectTheSame } = pair;
  await signIn(page.context(), installation, account);
  const task = { kata, language: 'typescript', dialect: readDialect(root) } as const;
  const tour = await recordTour(page, task);
  for (const file of [/\.css/, /\.woff2/, /typescript\.worker/, /runner-/, /world_/, /frame-/])
    expect(filesOf(tour)).toMatch(file);
  const seat = { ...task, tour, ...pair.simulate((await sessionCookie(installation, other)).value) };
  const simulated = await openWorkbench(seat);
  const editor = new Workbench(page);
  for (const step of [...tour.others, tour.refresh]) await visit(seat, step);
  await simulated.reload();
  await expectTheSame();

  async function save(source: string) {
    const work = { kata, language: task.language, source };
    simulated.change(work);
    await Promise.all([simulated.flush(), editor.paste(source)]);
    await editor.expectSaved('saved');
    return work;
  }
  async function run(source: string, where: 'browser' | 'server'): Promise<void> {
    await simulated.run(await save(source), where);
    await page.keyboard.press(`Control+'`);
  }
  // The browser plays a run itself, but leaves a syntax error to the server.
  await run(`${wrong}console.log(['played', 'here'].join(' '));\n`, 'browser');
  await expect(page.getByText('played here').first()).toBeAttached();
  await run(`${wrong}}\n`, 'server');
  await expectTheSame();

  // A failure, the first pass, and another pass.
  for (const source of [`${wrong}// again\n`, correct, `${correct}// again\n`]) {
    await Promise.all([simulated.submit(await save(source), false), editor.submit()]);
    await expectTheSame();
    await run(`${source}// edited\n`, 'browser');
    await expectTheSame();
  }
  expect(seat.ledger.waits.replay).toHaveLength(1);
});

test('the load benchmark’s candidates send what a browser sends in an exam in Python @full', async ({
  pair,
  database,
}) => {
  test.slow();
  const { page, imitated, real, expectTheSame } = pair;
  const task = { kata, language: 'python', dialect: readDialect(root) } as const;
  const cohort = await enrol(database, 2);
  await setExam(database, cohort, { ...task, seconds: 3600 });
  const [person, candidate] = cohort.learners.map((id) => candidateOf(cohort, id));
  // The real browser's exam goes on, so its last step is one more refresh.
  const tour = await recordExamTour(page, task, person!, () => Promise.resolve());
  expect(filesOf(tour)).toMatch(/python/);
  expect(filesOf(tour)).not.toMatch(/typescript\.worker|runner-/);
  const seat = { ...task, tour, candidate, ...pair.simulate(null) };
  await openSignIn(seat);
  const simulated = await openWorkbench(seat);
  const editor = new Workbench(page);
  for (const step of [tour.refresh, tour.exam!.result]) await visit(seat, step);
  await simulated.reload();
  await expectTheSame();

  const { halfBuilt, mutants } = await programsOf(kata, task.language);
  async function save(work: (typeof mutants)[number]) {
    simulated.change(work);
    await Promise.all([simulated.flush(), editor.type(work.source)]);
    await editor.expectSaved('saved');
    return work;
  }
  for (const work of [halfBuilt[0]!, mutants[0]!]) {
    await Promise.all([simulated.submit(await save(work), false), editor.submit()]);
    await expectTheSame();
    await simulated.run(await save({ ...work, source: `${work.source}# edited\n` }), 'server');
    await page.keyboard.press(`Control+'`);
    await expectTheSame();
  }
  expect(seat.ledger.waits.replay).not.toEqual([]);

  const result = simulated.sitOut();
  await database.$transaction(async (holding) => {
    await holding.$executeRaw`set local idle_in_transaction_session_timeout = 0`;
    // No worker can take a job, so both pages show a submission that waits, as in a hall.
    await holding.$executeRaw`lock table "JudgingShare" in exclusive mode`;
    for (const { id } of await database.attempt.findMany({ where: { examCohortId: cohort.id } })) {
      await passMinutes(database, id, 31);
      await tellOf(database, id);
    }
    for (const sent of [real, imitated])
      await expect.poll(() => sent.join(), { timeout: 60_000 }).toContain('/api/submissions/ID/events');
  });
  await result;
  await expectTheSame();
});
