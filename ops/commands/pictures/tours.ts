/** Every picture in the manual, and the way to it through the site. */
import { join } from 'node:path';
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { requestFor } from '#ops/build/judge-example.ts';
import { root } from '#ops/build/root.ts';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

/** What the tutorial's reader has in the editor. It comes from the page itself, so the pictures show the same code. */
export function tutorialCode(): Record<'begun' | 'wrong' | 'fixed', string> {
  const [first, receive] = [...read('docs/learn/tutorial.md').matchAll(/^```ts\n([^]+?)^```/gm)].map(([, code]) =>
    code!.replace(/^(?=.)/gm, '  '),
  );
  const starter = read('content/katas/logical-clocks/starter.ts');
  const begun = starter.replace(/^ {2}localEvent[^]+?(?=^\n {2}receive)/m, first!);
  const wrong = begun.replace(/^ {2}receive[^]+?(?=^\})/m, receive!);
  // The page leaves this line to the reader, and no picture shows it.
  const merge = '    this.vector = this.vector.map((own, id) => Math.max(own, message.vector[id]));\n';
  return { begun, wrong, fixed: wrong.replace(/^ {2}receive.*\n/m, `$&${merge}`) };
}

interface Tour {
  as: 'instructor' | 'newcomer';
  /** By the picture's name. Each goes on from the one before, and may return the part of the page to show. */
  stops: Record<string, (page: Page) => Promise<Locator | void>>;
}

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click();
const untilMoves = (page: Page, moves: number) => page.locator(`[data-moves="${moves}"]`).waitFor();

async function paste(page: Page, source: string): Promise<void> {
  await page.locator('[data-editor=ready]').waitFor();
  await page.evaluate((text) => navigator.clipboard.writeText(text), source);
  for (const key of ['2', 'A', 'V', 'Home']) await page.keyboard.press(`ControlOrMeta+${key}`);
  await page.locator('[data-types=ready]').waitFor();
}

async function submit(page: Page, untilText: string): Promise<Locator> {
  await press(page, /^Submit/);
  await page.locator('[data-verdict]', { hasText: untilText }).waitFor();
  return page.locator('[data-verdict]');
}

/** Returns the answer alone, because the editor now holds a solution. */
async function tryFix(page: Page, source: string): Promise<Locator> {
  await paste(page, source);
  await press(page, /^Run/);
  await page.locator('[data-replay]', { hasText: 'It no longer breaks here' }).waitFor();
  return page.getByRole('tabpanel', { name: 'Run' });
}

async function follow(page: Page, link: Locator): Promise<void> {
  await page.goto((await link.first().getAttribute('href'))!);
}

async function openAtStep(page: Page, kata: string, step: number): Promise<void> {
  await page.goto(`/katas/${kata}`, { waitUntil: 'networkidle' });
  for (let shown = 1; shown < step; shown += 1) await press(page, 'Next event');
}

export const tours: readonly Tour[] = [
  {
    as: 'instructor',
    stops: {
      async cohort(page) {
        await page.goto('/cohorts');
        await follow(page, page.getByRole('link', { name: 'mornings' }));
      },
      rule: (page) => follow(page, page.locator('a[href*="/rules/"]')),
    },
  },
  {
    as: 'newcomer',
    stops: {
      async map(page) {
        await page.setViewportSize({ width: 1360, height: 1600 });
        await page.goto('/');
        return page.locator('[aria-labelledby=map]');
      },
    },
  },
  {
    as: 'newcomer',
    stops: {
      async 'tutorial-home'(page) {
        await page.goto('/');
      },
      'tutorial-start': (page) => openAtStep(page, 'logical-clocks', 6),
      async 'tutorial-stage'(page) {
        await press(page, 'Start practice');
        await paste(page, tutorialCode().begun);
        await submit(page, 'Steps 1 and 2 passed');
        await page.locator('[data-step="3"]').waitFor();
      },
      async 'tutorial-verdict'(page) {
        await paste(page, tutorialCode().wrong);
        return submit(page, 'Step 3 failed');
      },
    },
  },
  {
    as: 'newcomer',
    stops: {
      async viewer(page) {
        // Practice would draw a first verdict's counterexample in blue.
        await page.goto('/katas/raft-election?start=timed', { waitUntil: 'networkidle' });
        await press(page, /^Start the \d+-minute clock/);
        await paste(page, requestFor('wrong').source);
        const verdict = await submit(page, 'Step through');
        await verdict.getByText('Step through').first().click();
        await page.locator('.picture-sheet').waitFor();
      },
      async 'two-leaders'(page) {
        await page.keyboard.press('End');
        return page.getByRole('region', { name: 'Execution diagram' });
      },
      async replay(page) {
        await page.getByText('Back to my code').click();
        return tryFix(page, requestFor('fixed').source);
      },
    },
  },
  {
    as: 'instructor',
    stops: {
      async 'break-it'(page) {
        // Everyone can read Help, so the program must not show. In a small window it is behind a tab.
        await page.setViewportSize({ width: 1200, height: 860 });
        await page.goto('/break-it/raft-election/2');
        // Two candidates and a crash, which spoil nothing of the win.
        const keys = ['0', 'Enter', '2', 'Shift+Digit1'];
        await untilMoves(page, 0);
        for (const [made, key] of keys.entries()) {
          await page.keyboard.press(key);
          await untilMoves(page, made + 1);
        }
        await page.locator('.game-source').waitFor({ state: 'hidden' });
      },
    },
  },
];

export const pictureNames = tours.flatMap(({ stops }) => Object.keys(stops));
