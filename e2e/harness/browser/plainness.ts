/** Measures what a page asks of a beginner: its controls, its words, and our own terms. */
import { expect, type Page } from '@playwright/test';
import { sizes } from './looks.ts';

/** The names of all that can be clicked or tabbed to, in view or not. Folds stay closed, and the editor is one. */
export const listControls = (page: Page): Promise<string[]> =>
  page
    .locator('a[href], button, input, select, textarea, summary, [tabindex="0"], [role=tab], .monaco-editor[role=code]')
    .evaluateAll((controls) =>
      controls
        .filter((one) => one.checkVisibility() && !one.parentElement!.closest('.monaco-editor'))
        .map((one) => one.ariaLabel ?? one.textContent.slice(0, 40)),
    );

/** Numbers count, and so does a vector such as [1,0,0], as one. */
export const wordsIn = (text: string): number => text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;

/** All that the page shows, in view or not. Folds stay closed. */
export const wordsOn = async (page: Page): Promise<number> => wordsIn(await page.locator('body').innerText());

/** Without scrolling, each size shows all of Start and a quarter of each of the `others`, which are selectors. */
export async function expectStartOnFirstScreen(page: Page, others: readonly string[] = []): Promise<void> {
  const before = page.viewportSize()!;
  for (const size of sizes.toReversed()) {
    await page.setViewportSize(size);
    await page.evaluate(() => scrollTo(0, 0));
    const where = `${page.url()} at ${size.width} px`;
    await expect(page.locator('#start [type=submit]'), where).toBeInViewport({ ratio: 0.99 });
    for (const other of others) await expect(page.locator(other), where).toBeInViewport({ ratio: 0.25 });
  }
  await page.setViewportSize(before);
}

/** Our terms that a lone learner must not meet. A word that the field also uses stands here in our phrases. */
const keptBack = [
  '(?<!IETF )drafts?',
  'starters?',
  'variants?',
  'prompts?',
  'fine print',
  'schedules?',
  'violations?',
  'lanes?',
  '(rules?|stages?) (held|holds?)',
  'held so far',
  'not reached',
  'standing',
  '(your|of) evidence',
  '(doesn’t|not) count(ed)?',
  'counts towards',
  'distinctions?',
  'explanations?',
  '(answer|against the|compare with the) key',
  '(submit|your) marks',
  'was returned',
  'cohorts?',
  'spotting',
  'reviewers?',
  'awaiting review',
  'instructors?',
];
const anyKeptBack = new RegExp(`.{0,30}\\b(${keptBack.join('|')})\\b.{0,30}`, 'gi');

export async function expectPlainWords(page: Page): Promise<void> {
  const text = await page.locator('body').innerText();
  expect.soft(text.match(anyKeptBack) ?? [], `A lone learner needs no further terms at ${page.url()}`).toEqual([]);
}
