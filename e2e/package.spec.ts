/**
 * The package, from an empty folder to a verdict and on to a second release. The judge’s libraries come from the
 * registry, as they do for an operator.
 */
import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { judgedKatas } from '#content/catalogue.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { NoGo } from '#ops/build/find-go.ts';
import { tryFindGo } from '#ops/build/try-go.ts';
import { isLeftOut } from '#ops/checks/test-needs.ts';
import { thisMachine } from '#ops/commands/live/servers/installed.ts';
import { liveKatas } from '#ops/commands/live/servers/products.ts';
import { choosePort } from '#prisma/free-port.ts';
import { correct } from './harness/data/sources.ts';
import { openOperatorFolder } from './harness/installation/operator-folder.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const root = join(import.meta.dirname, '..');
const started = 'Ctrl-C stops everything.';

// It makes a second installation. The tests in ops/commands/npx check what the package holds.
test('an operator installs the package, grades, starts, upgrades and finds the data again @full', async ({
  browser,
}) => {
  test.slow();
  const advice = 'Packing would replace an outdated .next. Stop any site that runs from it, and delete it.';
  expect(process.env.NEXT_DIST_DIR, advice).not.toBe('.next-tests');
  using operator = openOperatorFolder();
  const { folder, home } = operator;
  const succeed = async (line: string): Promise<string> => {
    const { code, stdout, stderr } = await operator.run(line);
    expect(code, `${line}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  };
  const port = String(await choosePort());
  await promisify(execFile)('npm', ['run', 'package', '--', folder], { cwd: root });
  await succeed('npm install ./quorum-dojo-*.tgz');
  expect(await succeed('npx quorum-dojo')).toMatch(/start .*\n +grade KATA FILE/);

  const gradeEveryStarter = async () => {
    for (const { slug } of judgedKatas) {
      writeFileSync(join(folder, 'starter.ts'), (await readKataTexts(slug)).starters.typescript!);
      const { code, stdout } = await operator.run(`npx quorum-dojo grade ${slug} starter.ts --json --schedules 20`);
      expect([code, JSON.parse(stdout).kata]).toEqual([1, slug]);
    }
  };

  await test.step('grade judges every kata without the site', async () => {
    await gradeEveryStarter();
    copyFileSync(join(root, 'content/katas/raft-election/solutions/roles.ts'), join(folder, 'my-node.ts'));
    expect(await succeed('npx quorum-dojo grade raft-election my-node.ts')).toContain('Passed');
    expect(await succeed('npx quorum-dojo example')).toContain('public class Raft');
    writeFileSync(join(folder, 'my-node.sh'), 'read -r hello; echo "$hello"; exit 3');
    const { stdout } = await operator.run(`npx quorum-dojo grade raft-election --exec 'sh my-node.sh'`);
    expect(stdout).toMatch(
      /exited with code 3 [^]*: npx quorum-dojo grade raft-election --exec 'sh my-node.sh' --seed/,
    );
    expect((await operator.run('npx quorum-dojo submit raft-election')).stderr).toMatch(
      /^Usage: npx quorum-dojo submit/,
    );
    const copies = readdirSync(join(home, 'programs'));
    expect(copies).toEqual([expect.stringMatching(/^judge-/)]);
    expect(existsSync(join(home, 'programs', copies[0]!, 'node_modules/next'))).toBe(false);
  });

  await test.step('an instructor starts a kata, checks it and grades a solution', async () => {
    await succeed('npx quorum-dojo kata new counter');
    await succeed('npx quorum-dojo kata new shared-value --from quorum-register');
    expect(await succeed('npx quorum-dojo kata check counter --seeds 1')).toContain('Fit to set.');
    expect(await succeed('npx quorum-dojo grade counter counter/solutions/gossip.ts')).toContain('Passed');
  });

  const go = isLeftOut('go') ? undefined : await tryFindGo(console.log);
  const lent = go && !(go instanceof NoGo) ? `PATH="${dirname(go.executable)}:$PATH" ` : '';
  await test.step('grade builds Go’s toolchain once, or says what to install', async () => {
    copyFileSync(join(root, 'content/katas/raft-election/solutions/after-func.go'), join(folder, 'node.go'));
    const line = 'GOPROXY=off GOSUMDB=off npx quorum-dojo grade raft-election node.go --schedules 20';
    const { code, stderr } = await operator.run(lent + line);
    if (lent === '' && code === 2) return expect(stderr).toMatch(/^Cannot grade Go: /m);
    expect([code, stderr]).toEqual([0, expect.stringContaining('Building Go’s toolchain')]);
    expect(await operator.run(line)).toMatchObject({ code: 0, stderr: '' });
  });

  await test.step('live runs a solution against each real server that this machine has', async () => {
    for (const [kata, { product }] of liveKatas) {
      const { file, source } = solutionsOf(kata)[0]!;
      writeFileSync(join(folder, file), source);
      const { code, stdout, stderr } = await operator.run(`npx quorum-dojo live ${kata} ${file}`);
      const isMissing = product.find(thisMachine).length === 0;
      expect(stdout + stderr).toContain(isMissing ? product.whyMissing(thisMachine) : 'Passed');
      expect(code).toBe(isMissing ? 2 : 0);
    }
  });

  const page = await browser.newPage({ baseURL: `http://localhost:${port}` });
  const workbench = new Workbench(page);
  const passInGo = async () => {
    await expect(async () => {
      await page.goto('/installation');
      await expect(page.getByRole('main')).toContainText(/Go\s*Every worker/, { timeout: 1_000 });
    }).toPass();
    await workbench.open('/katas/raft-election?language=go');
    await workbench.judge(solutionsOf('raft-election', 'go')[0]!.source, 'passed');
  };
  await test.step('start runs the site that the package brought', async () => {
    operator.lendLibraries(root);
    const site = operator.start('--port', port);
    const output = await site.printed(started);
    expect(output).not.toContain('Building the site');
    await page.goto(/http\S+set-up\S+/.exec(output)![0]);
    await page.getByLabel('Name').fill('Barbara Operator');
    await page.getByLabel('Email').fill('barbara@example.test');
    await page.getByLabel('Password', { exact: true }).fill('correct horse battery staple');
    await page.keyboard.press('Enter');
    await page.getByRole('link', { name: 'Lamport and vector clocks', exact: true }).click();
    await workbench.begin('practice');
    await workbench.judge(correct, 'passed');
    if (lent) {
      await succeed(`${lent}GOPROXY=off GOSUMDB=off npx quorum-dojo operator add-language go`);
      await passInGo();
    }
    await succeed('npx quorum-dojo backup class.dojo.gz');
    await page.goto('about:blank');
    site.signal('SIGTERM');
    await expect.poll(() => site.processes(), { timeout: 60_000 }).toEqual([]);
  });

  await test.step('a new release opens the same data', async () => {
    await succeed('tar -xzf quorum-dojo-*.tgz && cd package && npm pkg set version=9.9.9');
    await succeed('tar -cf next.tar package');
    rmSync(join(folder, 'node_modules'), { recursive: true });
    await succeed('npm install ./next.tar');
    expect(await succeed('npx quorum-dojo --version')).toBe('9.9.9\n');
    const output = await operator.start('--port', port).printed(started);
    expect(output).toContain('Setting up this release');
    expect(output).not.toMatch(/Installing packages|Building the site|set-up\?token/);
    await page.goto('/attempts');
    await expect(page.getByRole('button', { name: 'account menu for Barbara Operator' })).toBeVisible();
    await expect(page.getByRole('main')).toContainText('Practice, TypeScript, passed');
    // This start has no Go on its PATH, and builds the toolchain with the one that the operator added.
    if (lent) await passInGo();
  });
  await page.close();

  await test.step('a backup of the first release restores into another folder', async () => {
    const told = await succeed('npx quorum-dojo restore class.dojo.gz --data restored');
    expect(told).toMatch(/DATA_DIR=".*restored" npx quorum-dojo start/);
    expect(await succeed('npx quorum-dojo operator list --data restored')).toContain('barbara@example.test');
  });
});
