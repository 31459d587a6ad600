import { randomUUID } from 'node:crypto';
import { expect, type Page } from '@playwright/test';

/** Saves a draft on top of revision `base`, as the same learner's editor on another computer would. */
export async function saveElsewhere(page: Page, attempt: string, base: number, source: string): Promise<void> {
  const data = { tab: randomUUID(), base, language: 'typescript', source, prose: null };
  const answer = await page.request.put(`/api/drafts/${attempt}`, {
    data,
    headers: { 'Sec-Fetch-Site': 'same-origin' },
  });
  expect(answer.status()).toBe(200);
}
