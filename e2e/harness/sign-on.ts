/** A `test` whose installation has a real provider, and the steps that people take there. */
import type { Page } from '@playwright/test';
import { choosePort } from '#prisma/free-port.ts';
import { type Member, startProvider, type TestProvider } from '#server/people/sign-on/testing/provider.ts';
import { makeAccount } from './data/account.ts';
import { test } from './test.ts';

export const testWithProvider = (settings: Record<string, string>, host?: 'localhost') =>
  test.extend<object, { port: number; provider: TestProvider; isSetUp: void }>({
    port: [async ({}, provide) => provide(await choosePort()), { scope: 'worker' }],
    provider: [
      async ({ port }, provide) => {
        const provider = await startProvider(`http://127.0.0.1:${port}`, host);
        await provide(provider);
        provider.stop();
      },
      { scope: 'worker' },
    ],
    settings: [
      async ({ port, provider }, provide) =>
        provide({ ...provider.settings, PORT: String(port), SIGN_ON_NAME: 'Campus ID', ...settings }),
      { scope: 'worker' },
    ],
    withWorker: [false, { scope: 'worker' }],
    isSetUp: [
      async ({ database }, provide) => {
        await makeAccount(database, true);
        await provide();
      },
      { scope: 'worker', auto: true },
    ],
  });

export const follow = (page: Page, name = 'Continue with Campus ID') => page.getByRole('link', { name }).click();
export const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** Fills in the provider's page. */
export async function signInThere(page: Page, { sub }: Member): Promise<void> {
  await page.getByLabel('Username').fill(sub);
  await press(page, 'Next');
}

/** The id of the account that is signed in, if any. */
export const whoIsIn = async (page: Page): Promise<string | undefined> =>
  ((await (await page.request.get('/api/auth/session')).json()) as { accountId?: string }).accountId;
