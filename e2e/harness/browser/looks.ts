import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect, type Page } from '@playwright/test';
import { isFull } from '#contract/testing/depth.ts';
import { findViolations } from './axe.ts';

export const sizes = [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
];
const schemes = ['light', 'dark'] as const;
const folder = join(import.meta.dirname, '../../../test-results/screenshots');

/** `npm run e2e` sets it, for people who look at a page. `npm test` looks at no picture, so it takes none. */
const wanted = process.env.SCREENSHOTS === '1';

/**
 * Saves the page in both sizes and both colour schemes as test-results/screenshots/NAME-WIDTH-SCHEME.png, to be laid
 * beside the mock-ups. Two more pictures, NAME-1440-forced-dark.png and NAME-390-forced-light.png, show forced colours.
 * The page is left as it was.
 *
 * `check` is slow. The full tests run it on the whole page, wide and light, and then narrow and dark. CI checks
 * only the first look and leaves out the `costly` parts and rules. It is `thorough` for one state of each layout, and
 * checks `bothLooks` for a few layouts, since all share their colours and controls.
 */
export async function takeScreenshots(
  page: Page,
  name: string,
  check?: (page: Page, thorough: boolean) => Promise<void>,
  { bothLooks = wanted || isFull, thorough = bothLooks }: { bothLooks?: boolean; thorough?: boolean } = {},
): Promise<void> {
  const before = page.viewportSize()!;
  // Most pages have the first look already, and each change of look restyles and repaints all of the page.
  if (!wanted && !check) return;
  if (!wanted && !bothLooks && isDeepStrictEqual(before, sizes[0])) {
    await page.evaluate(() => document.fonts.ready);
    return check?.(page, thorough);
  }
  if (wanted) mkdirSync(folder, { recursive: true });
  for (const size of sizes) {
    for (const colorScheme of schemes) {
      const checked = check && (size === sizes[0] ? colorScheme === 'light' : colorScheme === 'dark' && bothLooks);
      if (!wanted && !checked) continue;
      await page.setViewportSize(size);
      await page.emulateMedia({ colorScheme });
      await page.evaluate(() => document.fonts.ready);
      const path = join(folder, `${name}-${size.width}-${colorScheme}.png`);
      if (wanted) await page.screenshot({ path, animations: 'disabled' });
      if (checked) await check(page, thorough);
    }
  }
  if (wanted) await takeForcedColours(page, name);
  await page.emulateMedia({ colorScheme: null });
  await page.setViewportSize(before);
}

/**
 * Windows' contrast themes replace every colour and drop backgrounds and shadows. Each size and each scheme gets one
 * picture.
 */
async function takeForcedColours(page: Page, name: string): Promise<void> {
  for (const size of sizes) {
    const colorScheme = size === sizes[0] ? 'dark' : 'light';
    await page.setViewportSize(size);
    await page.emulateMedia({ colorScheme, forcedColors: 'active' });
    const path = join(folder, `${name}-${size.width}-forced-${colorScheme}.png`);
    await page.screenshot({ path, animations: 'disabled' });
  }
  await page.emulateMedia({ forcedColors: null });
}

/** What only a thorough check covers. */
const costly = {
  // The code and the prompt look alike in every state of a page.
  exclude: ['.view-lines', '.margin-view-overlays', '[aria-label=Task] .prose'],
  // These two measure every element on the page, which takes longer than all the other rules together.
  without: ['color-contrast', 'target-size'],
};

/** Checks WCAG 2.2 A and AA as far as a program can, and names the offending elements. */
export async function expectAccessible(page: Page, thorough = true): Promise<void> {
  // A pane that is hidden for lack of room needs a switch that brings it back.
  if ((await page.locator('.pane-behind:not([inert] *)').filter({ visible: false }).count()) > 0)
    await expect(page.locator('.pane-switch:visible')).toHaveCount(1);
  // After a change of colour scheme, a button's background fades and briefly has too little contrast.
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
  });
  const rules = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
  // After a navigation or a refresh, Next shows the content a moment before the title. Unlike axe, this waits for it.
  await expect(page).toHaveTitle(/\S/);
  const { exclude, without } = thorough ? { exclude: [], without: [] } : costly;
  const violations = await findViolations(page, rules, { exclude, without: [...without, 'document-title'] });
  expect(violations, `The page breaks no rule of axe: ${violations.map(({ id }) => id).join(', ')}`).toEqual([]);
}
