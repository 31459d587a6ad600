/** Drives the analysis page as a learner would. */
import { expect, type Locator, type Page } from '@playwright/test';

export interface SampleAnalysis {
  incident: string;
  answers: readonly string[];
  quotation: string;
  claims: readonly string[];
}

/** The fields of the sheet, in the order of the questions. */
export const answersOf = (page: Page): Locator => page.locator('section.answer > div > .answer-field > textarea');
export const quotationOf = (page: Page): Locator => page.getByLabel('Exact quotation from the report');
export const savedOf = (page: Page): Locator => page.locator('[data-saved=saved]');

/** Waits until a text can be marked. Before that, keys and radios do nothing. */
export const expectMarkable = (page: Page): Promise<void> =>
  expect(page.getByRole('radiogroup', { name: 'Line 1' }).getByRole('radio', { name: 'Met' })).toBeEnabled();

/** Starts the clock and waits for the sheet. */
export async function startAnalysis(page: Page, incident: string): Promise<void> {
  await page.goto(`/katas/outage-postmortem/${incident}?start=timed`);
  await page.getByRole('button', { name: 'Start the 60-minute clock' }).click();
  await expect(answersOf(page).first()).toBeEditable();
}

export const choiceOf = (page: Page, id: string): Locator => page.locator(`.claim-field input[value=${id}]`);

export async function writeAnalysis(page: Page, { answers, claims, quotation }: SampleAnalysis): Promise<void> {
  for (const id of claims) await choiceOf(page, id).check();
  for (const [index, text] of answers.entries()) await answersOf(page).nth(index).fill(text);
  await quotationOf(page).fill(quotation);
}

/** Submits by keyboard, and returns the text's id once its page is open. */
export async function submitAnalysis(page: Page): Promise<string> {
  // Saved just now, or when the page was opened.
  await expect(savedOf(page).or(page.locator('[data-saved=clean]'))).toBeVisible();
  await page.keyboard.press('Control+Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Submit and end' }).click();
  await page.waitForURL(/\/writings\//);
  return page.url().split('/').at(-1)!;
}
