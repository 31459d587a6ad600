// @slow
import { sentenceCases } from '#content/testing/sentence-cases.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { expect, test } from './harness/test.ts';

test('the page counts sentences as the server does', async ({ signedIn: page }) => {
  await page.goto('/explanations/raft-election');
  const field = page.getByRole('textbox', { name: 'Your explanation' });
  await expect(field).toBeEditable();
  for (const [text, sentences] of sentenceCases.filter((_, index) => index % byDepth(5, 1) === 0)) {
    await field.fill(text);
    await expect(field).toHaveValue(text);
    const counted = sentences === 1 ? '1 sentence, ' : `${sentences} sentences, `;
    await expect(page.locator('[data-count]'), text).toContainText(counted);
  }
});
