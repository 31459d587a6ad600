/** Walks the tours on a temporary installation, and writes their pictures into docs/pictures. */
import { join } from 'node:path';
import { chromium, type Locator, type Page } from '@playwright/test';
import sharp from 'sharp';
import { minuteMs } from '#contract/time-units.ts';
import { root } from '#ops/build/root.ts';
import { type MeasuredSite, sessionCookie, withMeasuredSite } from '#ops/server/installation/measured-site.ts';
import { instructorEmail } from '../demo/names.ts';
import type { Approach } from '../demo/programs.ts';
import { seedDemo } from '../demo/seed.ts';
import { tours } from './tours.ts';

interface Order {
  wanted: readonly string[];
  executablePath: string;
  approaches: readonly Approach[];
  log: (line: string) => void;
}

// Grey edges on letters, unlike coloured ones, survive scaling and a small palette.
const args = ['--disable-lcd-text', '--font-render-hinting=none', '--disable-background-networking'];
const look = { viewport: { width: 1360, height: 800 }, locale: 'en-GB', reducedMotion: 'reduce' } as const;
const permissions = ['clipboard-read', 'clipboard-write'];
/** In pixels, for a picture of a part of a page. */
const partMargin = 12;
const verdictHeightMax = 519;

export const takePictures = (order: Order): Promise<void> =>
  withMeasuredSite(order.log, (site) => walk(site, order), ['web', 'worker']);

async function walk(site: MeasuredSite, { wanted, executablePath, approaches, log }: Order): Promise<void> {
  const { database, url } = site;
  await seedDemo(database, { learners: 40 }, approaches);
  const people = {
    instructor: await database.account.findUniqueOrThrow({ where: { email: instructorEmail } }),
    newcomer: await database.account.create({
      data: { name: 'Willow', email: 'willow@demo.invalid', passwordHash: '', demo: true },
    }),
  };
  await using browser = await chromium.launch({ executablePath, args });
  for (const { as, stops } of tours) {
    if (!wanted.some((name) => name in stops)) continue;
    await using page = await browser.newPage({ ...look, baseURL: url, permissions });
    page.setDefaultTimeout(minuteMs);
    await page.context().addCookies([{ name: sessionCookie, value: await site.sessionOf(people[as].id), url }]);
    for (const [name, reach] of Object.entries(stops)) {
      const part = await reach(page);
      if (wanted.includes(name)) log(await save(page, part, `docs/pictures/${name}.png`));
    }
  }
}

/** Returns a line for the log. */
async function save(page: Page, part: Locator | void, file: string): Promise<string> {
  await page.mouse.move(0, 0);
  // Diagrams lay themselves out again once they know their width. Chromium may never report that it is idle.
  await page.evaluate(() =>
    document.fonts.ready.then(() => new Promise((idle) => requestIdleCallback(idle, { timeout: 2000 }))),
  );
  const box = part && (await part.boundingBox());
  const is = (selector: string) => part?.evaluate((element, text) => element.matches(text), selector);
  // A panel has its own padding, and a margin would show slivers of its neighbours.
  const margin = (await is('[role=tabpanel], .pane')) ? 0 : partMargin;
  const isVerdict = await is('[data-verdict]');
  const clip = box
    ? {
        x: box.x - margin,
        y: box.y - margin,
        width: box.width + 2 * margin,
        height: (isVerdict ? Math.min(verdictHeightMax, box.height) : box.height) + 2 * margin,
      }
    : undefined;
  const { size } = await sharp(await page.screenshot({ animations: 'disabled', clip }))
    .png({ palette: true, dither: 0, effort: 10 })
    .toFile(join(root, file));
  return `${file}: ${Math.round(size / 1000)} kB`;
}
