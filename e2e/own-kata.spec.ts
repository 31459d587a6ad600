/** An instructor's own kata, from its folder to the gradebook. @slow */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { zipSync } from 'fflate';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { svg } from '#content/folder-files/testing/pictures.ts';
import { addresses } from '#contract/access/addresses.ts';
import { pictureAddress } from '#contract/folder/pictures.ts';
import { addOwnKata, addOwnVersion, secretWord, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { choosePort } from '#prisma/free-port.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import { keysOf, takesToken, type Keys } from './harness/access/ask.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount, signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { exportedPoints, inMinutes } from './harness/data/exam.ts';
import { runNpm } from './harness/installation/npm-command.ts';
import { CoursePage } from './harness/pages/course.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const patiently = { timeout: 120_000 };

const solution = `from zebra_census import Environment


class Node:
    def __init__(self, environment: Environment) -> None:
        self.environment = environment
        self.counts = environment.disk.load() or {}
        self.gossip()

    def add(self, request, amount):
        own = str(self.environment.id)
        self.counts[own] = self.counts.get(own, 0) + amount
        self.environment.disk.save(self.counts)
        self.environment.reply(request, None)

    def read(self, request):
        self.environment.reply(request, sum(self.counts.values()))

    def receive(self, sender, message):
        for node, count in message.items():
            self.counts[node] = max(self.counts.get(node, 0), count)

    def gossip(self):
        for peer in self.environment.peers:
            self.environment.send(peer, self.counts)
        self.environment.set_timer(200, self.gossip)
`;

const mutants = {
  'counts-zebras-twice': (JSON.parse(zebraFolder().get('mutants.json')!) as Record<string, object>)['merge-adds'],
  'harmless-zebra': { of: 'gossip.ts', bug: 'None.', edits: [['export class Node', 'export  class Node']] },
};

/** With one solution and two mutants, its check is short. */
const small: FolderFiles = new Map(
  [...zebraFolder({}, { 'mutants.json': JSON.stringify(mutants) })].filter(([path]) => !path.endsWith('.js')),
);

const scripted = svg(undefined, '<script>document.documentElement.id = "ran"</script>');
const pictured: FolderFiles = new Map([
  ...small,
  ['prompt.md', `![A herd](img/herd.svg)\n\n${small.get('prompt.md')}`],
  ['img/Herd.svg', scripted.toString()],
  ['step.md', ''],
]);

/** Writes the folder as Windows saves it, beside a repository and packages. */
function saved(folder: string, files: FolderFiles): string {
  const all = [...files, ['.git/HEAD', 'ref: main'], ['node_modules/other/kata.json', '{}']] as const;
  for (const [path, text] of all) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), `\uFEFF${text.replaceAll('\n', '\r\n')}`);
  }
  return folder;
}

/** What every page, stream and API operation answers, by path. Of a stream, it has the first event. */
async function everyAnswer(site: string, keys: Keys, names: Record<string, string>): Promise<Map<string, string>> {
  const reads = Object.keys(addresses).filter((address) => /^(GET )?\//.test(address));
  const answers = new Map<string, string>();
  for (const address of reads) {
    const path = Object.entries(names).reduce(
      (before, [pattern, name]) => before.replace(pattern, name),
      address.replace('GET ', ''),
    );
    // The rest name work, which this learner does not have yet.
    if (path.includes('[')) continue;
    const headers: Record<string, string> = takesToken(address)
      ? { authorization: keys.read }
      : { cookie: keys.cookie };
    const response = await fetch(site + path, { headers, redirect: 'manual' });
    const isStream = response.headers.get('content-type')?.startsWith('text/event-stream');
    const text = isStream ? await firstChunkOf(response) : await response.text();
    answers.set(path, `${response.headers.get('location')} ${text}`);
  }
  return answers;
}

async function firstChunkOf({ body }: Response): Promise<string> {
  const reader = body!.getReader();
  const { value } = await reader.read();
  await reader.cancel();
  return new TextDecoder().decode(value);
}

test.afterEach(async ({ database, account, other }) => {
  for (const person of [other, account]) await removeAccount(database, person);
  await removeCohorts(database);
});

test('an instructor uploads a kata and sets it as an exam, which a learner sees only as they sit it in Python', async ({
  signedIn: desk,
  account: instructor,
  other: learner,
  anotherBrowser,
  database,
  installation,
}, info) => {
  test.slow();
  const cohort = await makeCohort(database, instructor, learner);
  const course = new CoursePage(desk);

  await test.step('the site refuses a damaged ZIP file, and checks the folder', async () => {
    await desk.goto(`/cohorts/${cohort}/course`);
    const archive = zipSync(Object.fromEntries([...small].map(([path, text]) => [path, Buffer.from(text)])));
    const damaged = { name: 'kata.zip', mimeType: 'application/zip', buffer: Buffer.from(archive.subarray(0, 900)) };
    const choose = async (label: string) => {
      const chooser = desk.waitForEvent('filechooser');
      await desk.getByRole('button', { name: label }).press('Enter');
      return chooser;
    };
    await (await choose('Upload a ZIP file')).setFiles(damaged);
    await expect(desk.getByRole('main').getByRole('alert')).toContainText(/Nothing was uploaded.*damaged/);
    await (await choose('Upload a folder')).setFiles(saved(info.outputPath('my kata'), pictured));
    await expect(desk.getByRole('heading', { level: 1 })).toHaveText('Zebra census');
    await expect(desk.getByText('Fit to set')).toBeVisible(patiently);
    await expect(desk.getByRole('main')).toContainText(/Read: .* 1 picture, .*Ignored: step\.md\./);
    await expect(desk.getByRole('main')).toContainText('The solution gossip.ts passes with 3 seeds.');
    await expect(desk.getByRole('main')).toContainText(/s of CPU time, and its memory peaks at \d+ of the 256 MiB/);
    await expect(desk.getByRole('main')).toContainText('Passed with at least one seed: harmless-zebra.');
    await takeScreenshots(desk, 'own-kata', expectAccessible);
  });

  const { slug } = await database.ownKata.findFirstOrThrow({ where: { cohortId: cohort } });
  const herd = pictureAddress(
    slug,
    'herd.svg',
    await database.picture.findFirstOrThrow({ where: { cohortId: cohort } }),
  );

  await test.step('the instructor sets it as an exam', async () => {
    await desk.getByRole('link', { name: 'Set it' }).click();
    await expect(course.field('Kata')).toHaveValue(slug);
    await course.fill({ Points: '40', Supervised: true, Minutes: '30', Opens: inMinutes(-1), Closes: inMinutes(120) });
    await course.save('Added the assignment.');
    await takeScreenshots(desk, 'own-kata-course', expectAccessible);
  });

  const laptop = await anotherBrowser();
  await signIn(laptop, installation, learner);
  const exam = new Workbench(await laptop.newPage());
  const { page } = exam;

  await test.step('no page, stream or API answer gives the kata away before the start', async () => {
    const keys = await keysOf(installation, database, learner);
    const names = {
      'cohorts/[id]': `cohorts/${cohort}`,
      '[cohort]': cohort,
      '[file]': 'gradebook.csv',
      '[account]': learner.id,
      'rules/[kata]/[rule]': `rules/${slug}/all-counted`,
      ...Object.fromEntries(['[slug]', '[own]', '[kata]', '[assignment]'].map((name) => [name, slug])),
    };
    const answers = await everyAnswer(installation.url, keys, names);
    expect([...answers.keys()]).toEqual(expect.arrayContaining(['/exam', '/settings/data', '/api/v1/katas']));
    expect(answers.get('/exam')).toContain('Start the exam');
    // An answer may repeat the slug of its own address.
    const leaks = [...answers].filter(
      ([path, text]) => secretWord.test(text) || (text.includes(slug) && !path.includes(slug)),
    );
    expect(leaks.map(([path]) => path)).toEqual([]);
    expect((await page.request.get(herd)).status()).toBe(404);
  });

  await test.step('the learner fails once, and then passes in Python', async () => {
    await page.goto('/exam');
    await page.getByRole('radio', { name: 'Python' }).check();
    await page.getByRole('button', { name: 'Start the exam' }).click();
    await exam.untilReady();
    await expect(exam.prompt).toContainText('Rangers count zebras.');
    await exam.type(solution.replace('max(self.counts.get(node, 0), count)', 'self.counts.get(node, 0) + count'));
    await exam.submit();
    await expect(await exam.expectVerdict('failed')).toContainText('A zebra broke never-too-high');
    await takeScreenshots(page, 'own-kata-exam', expectAccessible);
    await exam.type(solution);
    await exam.submit();
    await exam.expectVerdict('passed');
  });

  await test.step('the task’s picture runs no script, even in a tab of its own', async () => {
    const tab = await laptop.newPage();
    // The harness’s own `goto` waits for a page’s scripts.
    expect((await tab.mainFrame().goto(herd))!.status()).toBe(200);
    expect(await tab.evaluate(() => [document.documentElement.id, window.origin])).toEqual(['', 'null']);
    await tab.close();
  });

  await test.step('the kata closes after the finish, and the gradebook has the points', async () => {
    await page.getByRole('button', { name: 'Finish the exam', exact: true }).last().click();
    await page.getByRole('dialog').getByRole('button', { name: 'Finish the exam' }).click();
    await expect(page.getByText('Your exam is submitted.')).toBeVisible();
    await expect(page.getByRole('region', { name: 'Your points' })).toContainText('40 of 40 points');
    await takeScreenshots(page, 'own-kata-closed', expectAccessible);
    expect(await (await page.request.get(`/katas/${slug}`)).text()).not.toMatch(/Rangers|self\.counts/);
    expect(await exportedPoints(desk.request, cohort, 'zebra-census')).toEqual({ [learner.email]: '40' });
  });

  await test.step('the instructor releases the verdicts, and then practice', async () => {
    const past = { opens: inMinutes(-120), due: inMinutes(-60) };
    await database.assignment.updateMany({ where: { cohortId: cohort, kata: slug }, data: past });
    await desk.goto(`/cohorts/${cohort}/exams/${slug}`);
    await expect(desk.getByText('1 learner has sat this exam')).toBeVisible();
    await takeScreenshots(desk, 'own-kata-room', expectAccessible);
    const release = async (level: RegExp, shown: string) => {
      await desk.getByRole('button', { name: 'Release', exact: true }).click();
      await desk.getByRole('radio', { name: level }).check();
      await takeScreenshots(desk, 'own-kata-release');
      await desk.keyboard.press('Enter');
      await expect(desk.getByRole('definition').getByText(shown, { exact: true })).toBeVisible();
      await page.reload();
    };
    await release(/^Verdicts Also/, 'Verdicts');
    await expect(page.getByText('Your verdicts are released.')).toBeVisible();
    await takeScreenshots(page, 'own-kata-verdicts', expectAccessible);
    await release(/^Verdicts and practice/, 'Verdicts and practice');
    await expect(page.getByRole('main')).toContainText('Rangers count zebras.');
  });

  await test.step('a resit warns of the released kata, and asks another', async () => {
    await desk.getByRole('button', { name: /^Allow a resit for/ }).click();
    const dialog = desk.getByRole('dialog');
    await expect(dialog).toContainText('This kata is released');
    await takeScreenshots(desk, 'own-kata-resit', expectAccessible);
    await dialog.getByLabel('Kata').selectOption('quorum-register');
    await dialog.getByRole('button', { name: 'Allow a resit' }).click();
    await expect(dialog).toBeHidden();
    await page.goto('/exam');
    await page.getByRole('button', { name: /^Start the/ }).click();
    await exam.untilReady();
    await expect(page).toHaveURL(/\/katas\/quorum-register/);
  });
});

test('a learner’s open page gets its verdict once the failing suite is mended @full', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  test.slow();
  const cohortId = await makeCohort(database, other, account);
  const throwing = small.get('suite.ts')!.replace('const least', 'if (finalRequests) throw new Error();\nconst least');
  const kata = await addOwnKata(database, cohortId, new Map([...small, ['suite.ts', throwing]]));
  await database.assignment.create({ data: { cohortId, kata, title: 'Zebras' } });
  const workbench = new Workbench(page);
  await workbench.open(`/katas/${kata}`);
  await expect(await workbench.judge(small.get('solutions/gossip.ts')!, 'internal-error')).toContainText('been told');
  await addOwnVersion(database, kata, small);
  await workbench.expectVerdict('passed');
});

test('two sites show a new version at once @full', async ({ account, database, installation }) => {
  const kata = await addOwnKata(database, await makeCohort(database, account), small);
  const port = await choosePort();
  const { databaseUrl: DATABASE_URL, authSecret: AUTH_SECRET, url: PUBLIC_URL } = installation;
  const second = runNpm('start:web', { PORT: String(port), PUBLIC_URL, DATABASE_URL, AUTH_SECRET, DAILY_BACKUPS: '0' });
  const { cookie } = await keysOf(installation, database, account);
  const prompts = () =>
    Promise.all(
      [installation.url, `http://127.0.0.1:${port}`].map(async (site) => {
        const page = await fetch(`${site}/katas/${kata}`, { headers: { cookie } });
        return /Rangers count \w+/.exec(await page.text())?.[0];
      }),
    );
  try {
    await second.printed('Ctrl-C stops everything.');
    expect(await prompts()).toEqual(['Rangers count zebras', 'Rangers count zebras']);
    await addOwnVersion(database, kata, new Map([...small, ['prompt.md', 'Rangers count foals.']]));
    expect(await prompts()).toEqual(['Rangers count foals', 'Rangers count foals']);
  } finally {
    second.clear();
  }
});

test('kata push uploads a folder, prints the site’s check, and then finds nothing changed @full', async ({
  account,
  database,
  installation,
}, info) => {
  test.slow();
  await makeCohort(database, account);
  const token = await someToken(database, account, 'push');
  const push = (files: FolderFiles) =>
    promisify(execFile)(process.execPath, ['ops/commands/kata.ts', 'push', saved(info.outputPath('kata'), files)], {
      cwd: join(import.meta.dirname, '..'),
      env: { ...process.env, QUORUM_DOJO_URL: installation.url, QUORUM_DOJO_TOKEN: token },
    });
  await expect(push(new Map([...small, ['suite.ts', 'for (;;);']]))).rejects.toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/suite\.ts fails.*Not fit to set/s),
  });
  expect((await push(small)).stdout).toMatch(/gossip\.ts passes with 3 seeds.*Fit to set.*\/katas\/own-/s);
  expect((await push(small)).stdout).toContain('Nothing has changed since version 1');
});

test('an instructor downloads a copy of one of our katas', async ({ signedIn: desk, account, other, database }) => {
  await desk.goto(`/cohorts/${await makeCohort(database, account, other)}/course`);
  await desk.getByRole('button', { name: 'Download an example to start from' }).click();
  await takeScreenshots(desk, 'own-kata-examples', expectAccessible);
  const download = desk.waitForEvent('download');
  await desk.getByRole('link', { name: 'A quorum register' }).and(desk.locator('[download]')).click();
  expect((await download).suggestedFilename()).toBe('our-quorum-register.zip');
});
