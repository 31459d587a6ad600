// @slow
import { cpSync, globSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { root } from '#ops/build/root.ts';
import { ToyClone } from '#ops/install/testing/toy-clone.ts';

const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

let clone: ToyClone;
beforeEach(() => {
  clone = new ToyClone({ node: { version: process.versions.node } });
  for (const path of globSync(['ops/**/*.cjs', 'contract/command/user-path.ts'], { cwd: root }))
    cpSync(join(root, path), clone.at(path));
  clone.write('package.json', { ...JSON.parse(clone.read('package.json')), scripts });
  clone.write('home/.npmrc', 'update-notifier=false\noffline=true\nyes=false\nlong = true ; mine\nshamefully-hoist');
  clone.write('ops/commands/grade.ts', 'console.log(process.cwd());');
  clone.write(
    'ops/commands/import-text.ts',
    `console.log(require('../../contract/command/user-path.ts').userPath('.'));`,
  );
});

/** Types a line in the folder `home`, with the real npm. */
const type = (line: string, env = {}) => clone.spawn('sh', ['-c', `cd home && ${line}`], env);

it.each([
  ['seed:demo --remove', 1, 'Run: npm run seed:demo -- --remove'],
  ['regrade --apply', 1, 'Run: npm run regrade -- --apply'],
  ['import-text x a.html -y', 1, 'Run: npm run import-text -- x a.html --yes'],
  ['grade x "my file.js" --json', 2, "Run: npm run grade -- x 'my file.js' --json"],
  ['grade --seed 5 x a.js', 2, 'Run: npm run grade -- x a.js --seed 5'],
  ['grade x a.js --part process', 2, 'Run: npm run grade -- … --part NAME'],
  ['restore a.gz --dry-run', 1, 'has no --dry-run. Usage: npm run restore -- FILE [--without-checksum]'],
  ['mend-times --no-backup', 1, 'has no --no-backup.'],
  ['e2e -g foo', 1, 'npm run e2e -- … -g'],
  ['seed:demo --remvoe', 1, 'has no --remvoe.'],
])('the bootstrap refuses npm run %s, and says what to type', async (line, code, advice) => {
  expect(await type(`npm run -s ${line}`)).toMatchObject({ code, stderr: expect.stringContaining(advice) });
});

it('the bootstrap refuses -n, which people type for a dry run', async () => {
  clone.write('home/.npmrc', 'update-notifier=false\noffline=true');
  expect(await type('npm run -s seed:demo -n')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('has no -n.'),
  });
});

it('the package refuses a flag that npm exec kept', async () => {
  clone.write('node_modules/.bin/.keep', '');
  symlinkSync(clone.at('ops/package/bin.cjs'), clone.at('node_modules/.bin/quorum-dojo'));
  const { stderr } = await type('npm exec --yes quorum-dojo doctor --json');
  expect(stderr).toContain('Run: npx quorum-dojo doctor --json\n');
});

it('a command finds the user’s folder, and takes no setting for a flag', async () => {
  await clone.run('start');
  const ran = { code: 0, stdout: `${clone.at('home')}\n` };
  const settings = { npm_config_target_arch: 'x64' };
  expect(
    await type('npm --prefix .. run -s --no-audit --unsafe-perm --omit=dev grade -- --json', settings),
  ).toMatchObject(ran);
  expect(await type('npm run -s import-text')).toMatchObject(ran);
  const outerScript = { npm_lifecycle_script: 'make', npm_config_remove: 'true', INIT_CWD: '/' };
  expect(await type('node ../ops/bootstrap.cjs ops/commands/import-text.ts', outerScript)).toMatchObject(ran);
});
