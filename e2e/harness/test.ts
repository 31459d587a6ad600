/** The `test` of all browser tests. It gives each Playwright worker an installation, and adds fixtures for it. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test as base } from '@playwright/test';
import { createPrisma } from '../../prisma/client.ts';
import type { PrismaClient } from '../../prisma/generated/client.ts';
import { makeAccount, removeAccount, signIn, type TestAccount } from './account.ts';
import { keepAllPagesAwake, keepPagesAwake } from './awake.ts';
import { bringUp } from './bring-up.ts';
import type { InstallationUnderTest } from './installation.ts';
import { holdLanguageService, holdLanguageServiceEverywhere } from './language-service.ts';
import { takeViolations, watchPolicy, watchPolicyEverywhere } from './policy.ts';
import { Workbench } from './workbench.ts';

interface Fixtures {
  /** Whether `account` runs the installation: `test.use({ operator: true })`. */
  operator: boolean;
  /**
   * Whether the TypeScript service runs beside the editor. Tests about types or completion need `test.use({
   * languageService: true })`. Loading it is half the CPU time of opening an editor.
   */
  languageService: boolean;
  /** An account, removed afterwards with all its work. */
  account: TestAccount;
  /** A page in which `account` is signed in. */
  signedIn: Page;
  /** The first kata in that page, with the editor loaded. */
  workbench: Workbench;
  /** A second account, like `account`. */
  other: TestAccount;
  /** An unused installation for this test alone. */
  newInstallation: InstallationUnderTest;
  /** Kills the worker as a power cut would (SIGKILL). The supervisor restarts it. */
  killWorker(): void;
  /** Fails any test in which a page violates the content security policy. */
  keepsPolicy: void;
  /** Applies `languageService` to the contexts that a test creates. */
  ownContexts: void;
}

interface SharedFixtures {
  installation: InstallationUnderTest;
  database: PrismaClient;
}

export const test = base.extend<Fixtures, SharedFixtures>({
  browser: [
    async ({ browser }, provide) => {
      keepAllPagesAwake(browser);
      watchPolicyEverywhere(browser);
      await provide(browser);
    },
    { scope: 'worker' },
  ],
  installation: [
    // Playwright reads a fixture's dependencies from this destructuring pattern.
    async ({}, provide, { workerIndex }) => {
      const { installation, down } = await bringUp(`installation-${workerIndex}`);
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
  languageService: [false, { option: true }],
  context: async ({ context, languageService }, provide) => {
    keepPagesAwake(context);
    if (!languageService) await holdLanguageService(context);
    await watchPolicy(context);
    await provide(context);
  },
  ownContexts: [
    async ({ browser, languageService }, provide) => {
      const release = languageService ? undefined : holdLanguageServiceEverywhere(browser);
      await provide();
      release?.();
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
  workbench: async ({ signedIn }, provide) => {
    const workbench = new Workbench(signedIn);
    await workbench.open();
    await provide(workbench);
  },
  other: async ({ database }, provide) => {
    const other = await makeAccount(database, false);
    await provide(other);
    await removeAccount(database, other);
  },
  newInstallation: async ({}, provide, { workerIndex }) => {
    const { installation, down } = await bringUp(`new-installation-${workerIndex}`);
    await provide(installation);
    await down();
  },
  killWorker: async ({ installation }, provide) => {
    await provide(() => process.kill(Number(readFileSync(installation.workerPidFile, 'utf8')), 'SIGKILL'));
  },
});

export { expect };
