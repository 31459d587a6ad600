// @slow
import type { Locator, Page } from '@playwright/test';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { guidedRules } from '#content/kata-text/prompt-outline.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'raft-election';

/** On paper every fold is open, and no box above the prompt's last words is too small for its contents. */
async function expectWholeInPrint(page: Page, prompt: Locator): Promise<void> {
  const before = page.viewportSize()!;
  // A4 is as narrow as a tablet, which hides a pane.
  await page.setViewportSize({ width: 718, height: 1047 });
  await page.emulateMedia({ media: 'print' });
  await expect(prompt.getByText('Stanford dissertation')).toBeVisible();
  await expect(prompt.locator('.contract')).toBeVisible();
  const cut = await page.evaluate(() =>
    [...document.querySelectorAll('body *:not(.sr-only)')]
      .filter((box) => getComputedStyle(box).overflowY !== 'visible' && box.scrollHeight > box.clientHeight + 1)
      .map((box) => box.className),
  );
  expect(cut).toEqual([]);
  await page.emulateMedia({ media: null });
  await page.setViewportSize(before);
}

test('a kata prints whole, and a broken rule leads to its sentence and its hint', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  const { prompt, verdict } = workbench;
  const marked = prompt.locator('[data-linked]');
  const guided = guidedRules((await readShippedMaterial(kata)).textsIn('typescript'));
  const recorded = async () =>
    (await database.hintUse.findMany({ where: { attempt: { accountId: account.id } } })).map(({ hint }) => hint);

  await test.step('on the start page, an address opens a fold or a hint', async () => {
    await page.goto(`/katas/${kata}#rule-one-vote-per-term`);
    await expect(marked).toContainText('at most one candidate per term');
    await expect(marked).toBeFocused();
    await expect(prompt.locator('.contract')).toBeHidden();
    await takeScreenshots(page, 'start-rule', expectAccessible);
    await page.goto(`/katas/${kata}#hint-2`);
    await expect(prompt.getByRole('heading', { name: /^Hint \d/ })).toHaveText([/^Hint 2 of/]);
    await expectWholeInPrint(page, prompt);
  });

  await workbench.begin('practice');
  await workbench.submit();
  await workbench.expectVerdict('failed');
  const sentenceLink = verdict.getByRole('link', { name: 'Read the rule' }).first();
  const [, rule] = (await sentenceLink.getAttribute('href'))!.split('#rule-');
  const { hint } = guided.find((one) => one.rule === rule)!;
  const readHistory = () => page.evaluate(() => [location.href, history.length]);
  const before = await readHistory();

  await test.step('the hint opens alone, and the attempt records it', async () => {
    await verdict
      .getByRole('link', { name: `Show hint ${hint}` })
      .first()
      .press('Enter');
    await expect(marked).toBeFocused();
    await expect(prompt.getByRole('heading', { name: /^Hint \d/ })).toHaveText([new RegExp(`^Hint ${hint} of`)]);
    await expect.poll(recorded).toEqual([hint]);
  });

  await test.step('the workbench prints the kata and the code, whichever tab is in front', async () => {
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    await expect(page.locator('.printed-source')).toHaveText((await readKataTexts(kata)).starters.typescript!);
    await expectWholeInPrint(page, prompt);
    await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  });

  await test.step('on a phone, the sentence comes to the front', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('navigation', { name: 'Panes' }).getByRole('button', { name: 'Verdict' }).click();
    await sentenceLink.click();
    await expect(marked.locator(`#rule-${rule}`)).toBeAttached();
    await expect(marked).toBeFocused();
    await expect(marked).toBeInViewport({ ratio: 0.99 });
    // Only the pane has scrolled.
    await expect(page.getByRole('banner')).toBeInViewport({ ratio: 0.99 });
    expect(await readHistory()).toEqual(before);
    await takeScreenshots(page, 'prompt-rule', expectAccessible);
  });

  await test.step('the submission’s page links to the sentence by its address', async () => {
    const { id } = await database.submission.findFirstOrThrow({ where: { accountId: account.id } });
    await page.goto(`/submissions/${id}`);
    await sentenceLink.click();
    await expect(marked).toBeInViewport();
    await expect(marked.locator(`#rule-${rule}`)).toBeAttached();
  });
});
