/**
 * The `test` of all browser tests. It gives each Playwright worker an installation, and adds fixtures for it. Files run
 * in alphabetical order, so give a long test's file an early name.
 */
import { readFileSync } from 'node:fs';
import { type BrowserContext, expect, type Page, test as base } from '@playwright/test';
import { byDepth, isFull } from '#contract/testing/depth.ts';
import { whySkipped } from '#ops/checks/test-needs.ts';
import { createPrisma } from '#prisma/client.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { keepPagesAwake } from './browser/awake.ts';
import { type ContextPool, createContextPool } from './browser/context-pool.ts';
import { holdLanguageService } from './browser/language-service.ts';
import { takeViolations, watchPolicy } from './browser/policy.ts';
import { makeAccount, removeAccount, signIn, type TestAccount } from './data/account.ts';
import { bringUp } from './installation/bring-up.ts';
import type { InstallationUnderTest } from './installation/installation.ts';
import { npmStart, type NpmStart, started } from './installation/npm-start.ts';
import { Workbench } from './pages/workbench.ts';

interface Fixtures {
  /** Whether `account` runs the installation: `test.use({ operator: true })`. */
  operator: boolean;
  /**
   * Whether the TypeScript service runs beside the editor. Tests about types or completion need `test.use({
   * languageService: true })`. Loading it is half the CPU time of opening an editor.
   */
  languageService: boolean;
  /**
   * Opens a context of its own on the installation, as a second person or computer would, and closes it afterwards.
   * `browser.newContext` costs more, so keep it for other options or another site.
   */
  anotherBrowser(): Promise<BrowserContext>;
  /** An account, removed afterwards with all its work. */
  account: TestAccount;
  /** A page in which `account` is signed in. */
  signedIn: Page;
  /** A practice attempt at the first kata in that page, with the editor loaded. Only the full tests press Start. */
  workbench: Workbench;
  /** A second account, like `account`. */
  other: TestAccount;
  /** An unused installation for this test alone, once `npm start` says that it is up. */
  newInstallation: NpmStart;
  /** Kills the worker as a power cut would (SIGKILL). The supervisor restarts it. */
  killWorker(): void;
  /** Skips a test that is marked `@go` if Go cannot be had. Otherwise every installation has Go. */
  hasItsTools: void;
  /** Fails any test in which a page violates the content security policy. */
  keepsPolicy: void;
  /** Applies `languageService` to the contexts that a test creates with `browser`. */
  ownContexts: void;
}

interface SharedFixtures {
  /** The installation's variables. A file that overrides them gets an installation of its own. */
  settings: Record<string, string>;
  /** Warming the worker is most of a start, so a further installation that judges nothing leaves it out. */
  withWorker: boolean;
  installation: InstallationUnderTest;
  database: PrismaClient;
  contexts: ContextPool;
}

async function watched(context: BrowserContext, runsScripts = true): Promise<BrowserContext> {
  if (runsScripts) keepPagesAwake(context);
  await watchPolicy(context);
  return context;
}

export const test = base.extend<Fixtures, SharedFixtures>({
  browser: [
    async ({ browser }, provide) => {
      const newContext = browser.newContext.bind(browser);
      browser.newContext = async (options) => watched(await newContext(options), options?.javaScriptEnabled);
      await provide(browser);
    },
    { scope: 'worker' },
  ],
  settings: [{}, { scope: 'worker' }],
  withWorker: [true, { scope: 'worker' }],
  installation: [
    async ({ settings, withWorker }, provide, { workerIndex }) => {
      const options = { steadyNonce: !isFull, settings, withWorker };
      const { installation, down } = await bringUp(`installation-${workerIndex}`, options);
      await provide(installation);
      await down();
    },
    { scope: 'worker', timeout: 180_000 },
  ],
  database: [
    async ({ installation }, provide) => {
      const database = createPrisma(installation.databaseUrl);
      await provide(database);
      await database.$disconnect();
    },
    { scope: 'worker' },
  ],
  contexts: [
    async ({ playwright, installation }, provide) => {
      // An empty path gives a temporary profile.
      const launch = async () => watched(await playwright.chromium.launchPersistentContext(''));
      const pool = createContextPool(launch, installation.url);
      await provide(pool);
      await pool.close();
    },
    { scope: 'worker' },
  ],
  hasItsTools: [
    // Playwright reads a fixture's dependencies from this destructuring pattern.
    async ({}, provide, { tags }) => {
      const why = await whySkipped(tags.join(' '));
      base.skip(why !== undefined, why);
      await provide();
    },
    { auto: true },
  ],
  // Without a GPU, every frame of a transition is painted in software.
  reducedMotion: byDepth('reduce', 'no-preference'),
  languageService: [false, { option: true }],
  anotherBrowser: async ({ contexts, languageService }, provide) => {
    const closers: (() => Promise<void>)[] = [];
    await provide(async () => {
      const context = await contexts.lend({ languageService });
      closers.push(context.close.bind(context));
      return context;
    });
    for (const close of closers) await close();
  },
  context: async ({ anotherBrowser }, provide) => provide(await anotherBrowser()),
  ownContexts: [
    async ({ browser, languageService }, provide) => {
      const newContext = browser.newContext.bind(browser);
      browser.newContext = async (options) => {
        const context = await newContext(options);
        if (!languageService) await holdLanguageService(context);
        return context;
      };
      await provide();
      browser.newContext = newContext;
    },
    { auto: true },
  ],
  keepsPolicy: [
    async ({}, provide) => {
      await provide();
      expect(takeViolations(), 'No page violates the content security policy').toEqual([]);
    },
    { auto: true },
  ],
  baseURL: async ({ installation }, provide) => provide(installation.url),
  operator: [false, { option: true }],
  account: async ({ database, operator }, provide) => {
    const account = await makeAccount(database, operator);
    await provide(account);
    await removeAccount(database, account);
  },
  signedIn: async ({ page, context, installation, account }, provide) => {
    await signIn(context, installation, account);
    await provide(page);
  },
  workbench: async ({ signedIn, database, account }, provide) => {
    if (!isFull) await someAttempt(database, account.id, { startedAt: new Date() });
    const workbench = new Workbench(signedIn);
    await workbench.open();
    await provide(workbench);
  },
  other: async ({ database }, provide) => {
    const other = await makeAccount(database, false);
    await provide(other);
    await removeAccount(database, other);
  },
  newInstallation: async ({}, provide) => {
    const start = await npmStart();
    try {
      await start.command.printed(started);
      await provide(start);
    } finally {
      start.clear();
    }
  },
  killWorker: async ({ installation }, provide) => {
    await provide(() => process.kill(Number(readFileSync(installation.workerPidFile, 'utf8')), 'SIGKILL'));
  },
});

export { expect };
