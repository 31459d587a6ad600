/** What an author writes in a kata's texts, from the check's report to a learner's page. @full */
import { zipSync } from 'fflate';
import { svg } from '#content/folder-files/testing/pictures.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const prompt = String.raw`Keep a count on a ring of nodes.[^ring] A sum stays below 2<sup>53</sup>, and a peer hears <SUM n>.

![Three nodes in a ring](img/ring.svg)

## Quorums of $n$ nodes

A majority is $\lfloor n/2 \rfloor + 1$, and a read returns

$$
\text{total} = \sum_{i=1}^{n} \max_{j \in Q} c_{i,j}
$$

<details><summary>If you are stuck</summary>

Repeat your own sum, as in [the slides](slides.pdf).

</details>

## המשימה

בנו מונה עם ${'`add(amount)`'} ועם ${'`read()`'}. רוב הוא $2f + 1$ צמתים (לפחות).

- כל צומת שומר את הסכום שלו.
- ${'`read`'} לא מחזירה ${'`null`'}.

| פעולה | תשובה |
|---|---|
| הוספה | אין |

[^ring]: Each node knows all the others.
`;

const circles = [
  [120, 30],
  [50, 110],
  [190, 110],
].map(([x, y]) => `<circle cx="${x}" cy="${y}" r="20" fill="#def" stroke="#000"/>`);
const ring = svg(
  'viewBox="0 0 240 140"',
  `<path d="M120 30 50 110H190Z" fill="none" stroke="#000"/>${circles.join('')}`,
);

test.afterEach(async ({ database, account, other }) => {
  for (const person of [other, account]) await removeAccount(database, person);
  await removeCohorts(database);
});

test('a task shows a picture, formulas and Hebrew, and its check names the link that leads nowhere', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  test.slow();
  const cohort = await makeCohort(database, account, other);
  const files = [...zebraFolder({}, { 'prompt.md': prompt, 'mutants.json': '{}' })]
    .filter(([path]) => !path.endsWith('.js'))
    .map(([path, text]) => [path, Buffer.from(text)]);
  const buffer = Buffer.from(zipSync({ ...Object.fromEntries(files), 'img/ring.svg': ring }));
  const main = page.getByRole('main');
  const hasMathsStyles = () =>
    page.evaluate(() => [...document.fonts].some(({ family }) => family.startsWith('KaTeX')));

  await page.goto(`/cohorts/${cohort}/course`);
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Upload a ZIP file' }).click();
  await (await chooser).setFiles({ name: 'kata.zip', mimeType: 'application/zip', buffer });
  await expect(page.getByText('Fit to set', { exact: true })).toBeVisible({ timeout: 120_000 });
  await expect(main).toContainText('Line 15: the link to slides.pdf leads nowhere');
  await takeScreenshots(page, 'kata-report', expectAccessible);
  const kata = `/katas/${page.url().split('/').at(-1)}`;

  const expectTask = async (name: string) => {
    await expect(page.getByRole('img', { name: 'Three nodes in a ring' })).toHaveJSProperty('complete', true);
    await expect(page.getByRole('img', { name: 'Three nodes in a ring' })).not.toHaveJSProperty('naturalWidth', 0);
    await expect(page.locator('.katex-display .katex-html')).toHaveCSS('font-family', /KaTeX_Main/);
    await expect(page.getByText('בנו מונה')).toHaveCSS('direction', 'rtl');
    await expect(page.getByText('Repeat your own sum')).toBeHidden();
    await takeScreenshots(page, name, expectAccessible);
  };

  await page.getByRole('link', { name: 'Task', exact: true }).click();
  await expectTask('kata-texts');
  await page.getByRole('link', { name: 'Python' }).click();
  await expect(main).toContainText('לא מחזירה None');

  await page.goto(kata);
  await page.getByText('The whole task').click();
  await expectTask('kata-task');
  await new Workbench(page).begin('practice');
  await expectTask('kata-task-pane');
  await page.getByText('If you are stuck').press('Enter');
  await expect(page.getByText('Repeat your own sum')).toBeVisible();
  expect(await hasMathsStyles()).toBe(true);

  await page.goto('/katas/quorum-register');
  expect(await hasMathsStyles()).toBe(false);
});
