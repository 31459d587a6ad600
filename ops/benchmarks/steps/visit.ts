/** Runs measurements one after another on a temporary site, each as a new account with an empty browser cache. */
import { randomUUID } from 'node:crypto';
import { type BrowserContext, chromium } from '@playwright/test';
import { requireChromium } from '#ops/build/chromium.ts';
import { type MeasuredSite, sessionCookie, withMeasuredSite } from '#ops/server/installation/measured-site.ts';

export interface Visit {
  site: MeasuredSite;
  context: BrowserContext;
  accountId: string;
}

export async function inVisits<Figures>(
  measurements: readonly ((visit: Visit) => Promise<Figures[]>)[],
  log: (line: string) => void,
): Promise<Figures[]> {
  const executablePath = await requireChromium(log);
  return withMeasuredSite(log, async (site) => {
    const browser = await chromium.launch({ executablePath, args: process.getuid?.() === 0 ? ['--no-sandbox'] : [] });
    try {
      const figures: Figures[] = [];
      for (const measure of measurements) {
        const id = randomUUID();
        await site.database.account.create({
          data: { id, email: `${id}@example.test`, name: 'Somebody', passwordHash: '' },
        });
        const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
        await context.addCookies([{ name: sessionCookie, value: await site.sessionOf(id), url: site.url }]);
        figures.push(...(await measure({ site, context, accountId: id })));
        await context.close();
      }
      return figures;
    } finally {
      await browser.close();
    }
  });
}
