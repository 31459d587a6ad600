// @slow
import type { Page } from '@playwright/test';
import { conceptIds, entryIds } from '#content/concepts/concept.ts';
import { conceptOf } from '#content/concepts/concepts.ts';
import { introduction } from '#content/spotting/introduction.ts';
import { newPerDay } from '#content/spotting/next-stories.ts';
import { findStory } from '#content/spotting/stories/stories.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { expect, test } from './harness/test.ts';

/** Presses Enter the moment the result appears. Returns whether the answer was right. */
const enterOnceAnswered = (page: Page) =>
  page.evaluate(
    () =>
      new Promise<string | undefined>((resolve) => {
        const watch = new MutationObserver(() => {
          const answer = document.querySelector<HTMLElement>('[data-right]');
          if (answer === null) return;
          watch.disconnect();
          resolve(answer.dataset.right);
          document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
        });
        watch.observe(document.body, { childList: true, subtree: true });
      }),
  );

test('a learner reads a story, misses its concept, is told why, and is asked again', async ({
  signedIn: page,
  account,
  database,
}) => {
  const story = page.getByRole('article', { name: 'Story' });
  const keys = '123456789abcdef';
  const press = async (ids: readonly string[]) => {
    for (const id of ids) await page.keyboard.press(keys[conceptIds.findIndex((one) => one === id)]!);
  };
  await page.goto('/spotting');
  await page.waitForLoadState('networkidle');
  const id = (await story.getAttribute('data-story'))!;
  const { concepts, why } = findStory(id)!;

  await test.step('the bar marks Learn, and the answer is not in the page', async () => {
    const bar = page.getByRole('navigation', { name: 'Main' });
    await expect(bar.getByRole('link', { name: 'Learn' })).toHaveAttribute('aria-current', 'page');
    expect(await page.content()).not.toContain(why.slice(0, 40));
    await takeScreenshots(page, 'spotting', expectAccessible);
  });

  await test.step('the learner answers wrongly by keyboard', async () => {
    await press(conceptIds.filter((one) => !concepts.some((shown) => shown === one)).slice(0, concepts.length));
    await page.keyboard.press('Enter');
    await expect(page.getByRole('region', { name: 'Answer', exact: true })).toHaveAttribute('data-right', 'false');
    await expect(page.getByText(why)).toBeVisible();
    await takeScreenshots(page, 'spotting-answer', expectAccessible, { thorough: true });
  });

  await test.step('another story comes next, and the missed one returns after ten minutes', async () => {
    await page.keyboard.press('Enter');
    await expect(story).not.toHaveAttribute('data-story', id);
    const own = { where: { accountId: account.id } };
    await database.spotting.updateMany({ ...own, data: { answeredAt: new Date(Date.now() - 11 * 60_000) } });
    await press(findStory((await story.getAttribute('data-story'))!)!.concepts);
    const right = enterOnceAnswered(page);
    await page.keyboard.press('Enter');
    expect(await right).toBe('true');
    await expect(story).toHaveAttribute('data-story', id);
    await expect(page.getByText(/1 to repeat.*seen this one before/)).toBeVisible();
    await press(concepts);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('region', { name: 'Answer', exact: true })).toHaveAttribute('data-right', 'true');
  });

  await test.step('the quiz shows how each concept is spotted', async () => {
    await page.reload();
    const table = page.getByRole('table', { name: 'Accuracy by concept in the quiz' });
    await expect(table.getByRole('row', { name: /2 1 1of 2$/ })).toHaveCount(concepts.length);
  });
});

test('the drill stops after the day’s new stories, and a learner may go on', async ({
  signedIn: page,
  account,
  database,
}) => {
  const answered = { accountId: account.id, picked: ['quorums'], right: true, answeredAt: new Date() };
  const met = introduction.slice(0, newPerDay).map((id) => ({ ...answered, story: id }));
  await database.spotting.createMany({ data: met });
  await page.goto('/spotting');
  await expect(page.getByText('up to 8 new stories a day')).toBeVisible();
  await takeScreenshots(page, 'spotting-day-done', expectAccessible);
  await page.getByRole('link', { name: 'Continue with new stories' }).click();
  await expect(page.getByRole('article', { name: 'Story' })).toHaveAttribute('data-story', introduction[newPerDay]!);
  await expect(page.getByText(`${introduction.length - newPerDay} new.`)).toBeVisible();
});

test('a learner returns from the glossary to their story as they left it', async ({
  signedIn: page,
  account,
  database,
}) => {
  const story = page.getByRole('article', { name: 'Story' });
  const picked = page
    .getByRole('group')
    .getByRole('checkbox', { checked: true })
    .or(page.getByRole('radio', { checked: true }));
  const missed = introduction.at(-1)!;
  const ago = (minutes: number) => new Date(Date.now() - minutes * 60_000);
  await database.spotting.create({
    data: { accountId: account.id, story: missed, picked: [], right: false, answeredAt: ago(1) },
  });
  await page.goto('/spotting');
  await page.waitForLoadState('networkidle');
  const id = (await story.getAttribute('data-story'))!;
  expect(id).not.toBe(missed);
  await page.keyboard.press('2');
  await expect(picked).toHaveCount(1);
  await expect(page.getByText(conceptOf(conceptIds[1]).definition)).toBeVisible();
  await takeScreenshots(page, 'spotting-picked');
  const choice = await picked.getAttribute('value');

  await test.step('the story stays after a visit to the glossary, although another has become due', async () => {
    await page.keyboard.press('g');
    await page.keyboard.press('c');
    await expect(page).toHaveURL('/concepts');
    await database.spotting.updateMany({ where: { accountId: account.id }, data: { answeredAt: ago(11) } });
    await expect(page.getByRole('link', { name: 'Back to the story' })).toBeVisible();
    await takeScreenshots(page, 'concepts-story-open', expectAccessible);
    await page.getByRole('link', { name: 'Back to the story' }).click();
    await expect(story).toHaveAttribute('data-story', id);
    await expect(picked).toHaveValue(choice!);
  });

  await test.step('the story stays after a reload', async () => {
    await page.reload();
    await expect(picked).toHaveValue(choice!);
    await expect(story).toHaveAttribute('data-story', id);
  });

  await test.step('an answer that is being read stays, too, until the next story', async () => {
    const needed = findStory(id)!.concepts.length;
    if (needed === 2) await page.keyboard.press('3');
    await page.keyboard.press('Enter');
    const answer = page.getByRole('region', { name: 'Answer', exact: true });
    await expect(answer).toBeVisible();
    await answer.getByRole('link').first().click();
    await page.waitForURL('**/concepts/*');
    await page.goBack();
    await expect(answer).toBeVisible();
    await expect(story).toHaveAttribute('data-story', id);
    await page.reload();
    await expect(answer).toBeVisible();
    expect(await database.spotting.count({ where: { accountId: account.id } })).toBe(2);
    await answer.getByRole('button', { name: 'Next' }).click();
    await expect(story).toHaveAttribute('data-story', missed);
    await expect(picked).toHaveCount(0);
  });
});

test('a shortcut opens the glossary, and each concept has its own page', async ({ signedIn: page }) => {
  await page.goto('/standing');
  await page.waitForLoadState('networkidle');
  await page.keyboard.press('g');
  await page.keyboard.press('c');
  await expect(page).toHaveURL('/concepts');
  await expect(page.getByRole('main').getByRole('listitem')).toHaveCount(entryIds.length);
  await takeScreenshots(page, 'concepts', expectAccessible);
  await page.getByRole('link', { name: 'Quorums and membership' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Quorums and membership');
  await expect(page.getByText('You haven’t been asked about this concept yet.')).toBeVisible();
  await takeScreenshots(page, 'concept', expectAccessible, { thorough: true });

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Go to' }).fill('linearisability');
  await expect(page.getByRole('option').first()).toContainText('Linearizability');
  await takeScreenshots(page, 'go-to', expectAccessible);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/concepts/linearizability');
  await page.getByRole('button', { name: 'Next event' }).press('Enter');
  await expect(page.getByRole('figure').getByRole('status')).toContainText('2 of');
});
