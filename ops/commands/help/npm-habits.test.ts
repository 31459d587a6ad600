// @slow
import { cpSync, globSync, readFileSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { root } from '#ops/build/root.ts';
import { ToyClone } from '#ops/install/testing/toy-clone.ts';

const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const usages: Record<string, { options?: object }> = createRequire(import.meta.url)('./usages.cjs').usages;

const quietNpm = 'update-notifier=false\noffline=true\n';

let clone: ToyClone;
beforeEach(async () => {
  clone = new ToyClone({ node: { version: process.versions.node } });
  for (const path of globSync(['ops/**/*.cjs', 'contract/command/user-path.ts'], { cwd: root }))
    cpSync(join(root, path), clone.at(path));
  clone.write('package.json', { ...JSON.parse(clone.read('package.json')), scripts });
  clone.write('home/.npmrc', `${quietNpm}yes=false\nlong = true ; mine\nshamefully-hoist`);
  clone.write('home/mine/kata.json', '{}');
  clone.write('content/katas/raft/prompt.md', '');
  for (const line of Object.values<string>(scripts))
    clone.write(line.split(' ')[3]!, `console.log(process.argv.slice(2).join('|'));`);
  await clone.run('test');
});

/** Types a line in the folder `home`, with the real npm. */
const type = (line: string, env = {}) => clone.spawn('sh', ['-c', `cd home && ${line}`], env);
const ranWith = (args: string) => ({ code: 0, stdout: `${args}\n`, stderr: '' });

it.each([
  ['grade raft "my file.js" --json', 'raft|my file.js|--json'],
  ['grade raft a.js --seed=5', 'raft|a.js|--seed=5'],
  ['grade --seed 5 raft a.js', 'raft|a.js|--seed=5'],
  ['grade --part process mine a.js', 'mine|a.js|--part=process'],
  ['grade raft --exec "java Raft.java"', 'raft|--exec=java Raft.java'],
  ['grade --replay verdict.txt a.js', 'a.js|--replay=verdict.txt'],
  ['grade raft a.js --seed 5 -- --schedules 9', 'raft|a.js|--seed=5|--schedules|9'],
  ['grade raft a.js --js', 'raft|a.js|--json'],
  ['grade raft a.js --no-json', 'raft|a.js'],
  ['kata push --cohort "CS 438" mine', 'push|mine|--cohort=CS 438'],
  ['seed:demo --remove', '--remove'],
  ['regrade --apply', '--apply'],
  ['import-text x a.html -y', 'x|a.html|--yes'],
  ['restore a.gz --force --json', 'restore|a.gz'],
  ['bench --kata raft --kata clocks', '--kata=raft|--kata=clocks'],
  ['unit sim --watch', 'unit|sim|--watch'],
])('npm run %s keeps its meaning without two dashes', async (line, args) => {
  expect(await type(`npm run -s ${line}`)).toEqual(ranWith(args));
});

it.each([
  [
    'grade --rule one-leader --replay v.json --exec ./raft --seed 5',
    '--exec=./raft --replay=v.json --rule=one-leader --seed=5',
  ],
  ['regrade --since 2027-01-04 --kata raft', '--kata=raft --since=2027-01-04'],
])('each value in npm run %s finds its own flag', async (line, flags) => {
  const { stdout } = await type(`npm run -s ${line}`);
  expect(stdout.trim().split('|').toSorted()).toEqual(flags.split(' '));
});

const examples: Record<string, string> = { N: '7', 'YYYY-MM-DD': '2027-01-04', FILE: 'v.json' };
const everyFlag = Object.entries(usages).flatMap(([name, { options = {} }]) =>
  Object.keys(options)
    // npm leaves no trace of --only.
    .filter((option) => /^--(?!only )/.test(option))
    .map((option) => [name, option] as const),
);

it.each(everyFlag)('npm run %s gets %s without two dashes @full', async (name, option) => {
  const [flag, placeholder] = option.split(' ');
  const value = placeholder && (examples[placeholder] ?? /^[a-z\d]+(?=\|)/.exec(placeholder)?.[0] ?? 'word');
  const restored = value ? `${flag}=${value}` : flag!;
  for (const typed of new Set([restored, restored.replace('=', ' ')]))
    expect((await type(`npm run -s ${name} ${typed}`)).stdout.trim().split('|').at(-1)).toBe(restored);
});

it.each([
  ['grade raft a.js --seed 5 --schedules 9', 2, /which value belongs to .*two dashes: npm run grade -- KATA FILE/],
  ['grade raft a.js --seed', 2, /which value belongs to --seed,/],
  ['e2e -g foo', 1, /belongs to -g,.*npm run e2e -- /],
  ['restore a.gz --dry-run', 1, /has no --dry-run,.* Usage: npm run restore -- FILE \[--without-checksum]/],
  ['mend-times --no-backup', 1, /has no --no-backup,/],
  ['seed:demo --remvoe', 1, /has no --remvoe,/],
])('the bootstrap refuses npm run %s, whose meaning is lost or dangerous', async (line, code, advice) => {
  expect(await type(`npm run -s ${line}`)).toEqual({ code, stdout: '', stderr: expect.stringMatching(advice) });
});

it('the bootstrap refuses -n, which people type for a dry run', async () => {
  clone.write('home/.npmrc', quietNpm);
  expect(await type('npm run -s seed:demo -n')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('has no -n,'),
  });
});

it('a command that changes no data warns of an unknown flag, and hides it from the programs that it starts', async () => {
  clone.write('ops/commands/grade.ts', 'console.log(process.env.npm_config_dry_run);');
  expect(await type('npm run -s grade --dry-run')).toEqual({
    ...ranWith('undefined'),
    stderr: expect.stringContaining('has no --dry-run,'),
  });
});

it('a setting in an .npmrc or the environment is no flag, but a typed flag overrides it', async () => {
  clone.write('home/.npmrc', `${quietNpm}seed = 3 ; mine\nexec="a=b #c"\npart=\${HOME}\nrule[]=a\nrule[]=b\nall\nyes`);
  const env = { npm_config_json: 'true', npm_config_schedules: '9', npm_config_remove: 'true' };
  expect(await type('npm run -s grade raft a.js', env)).toEqual(ranWith('raft|a.js'));
  expect(await type('npm run -s import-text x', env)).toEqual(ranWith('x'));
  expect(await type('npm run -s grade raft a.js --seed=4', env)).toEqual(ranWith('raft|a.js|--seed=4'));
  expect(await type('npm run -s grade raft a.js --schedules 4', env)).toEqual(ranWith('raft|a.js|--schedules=4'));
});

it('if the system hides npm’s environment, a flag that may come from there changes no data', async () => {
  const hidden = { npm_execpath: 'npm-cli.js', npm_config_json: 'true' };
  const run = (name: string, env = {}) =>
    type(`cd .. && sh -c '${scripts[name]}'`, { ...hidden, ...env, npm_lifecycle_script: scripts[name] });
  expect(await run('submit')).toEqual(ranWith('--json'));
  expect(await run('seed:demo', { npm_config_remove: 'true' })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('npm kept --remove'),
  });
});

it('the package gets a flag that npm exec kept, but none from the environment', async () => {
  clone.write('node_modules/.bin/.keep', '');
  symlinkSync(clone.at('ops/package/bin.cjs'), clone.at('node_modules/.bin/quorum-dojo'));
  clone.write('ops/commands/npx/copies.cjs', 'exports.readyCopy = async (root) => root;');
  const exec = 'npm exec --silent --yes quorum-dojo';
  expect(await type(`${exec} doctor --json`)).toEqual(ranWith('--json'));
  expect(await type(`${exec} doctor`, { npm_config_json: 'true' })).toEqual(ranWith(''));
  clone.write('ops/start.ts', 'console.log(process.env.DATA_DIR, process.env.PORT);');
  expect(await type(`${exec} start --data /class --port=81`)).toEqual(ranWith('/class 81'));
});

it('a command finds the user’s folder, and takes no setting for a flag', async () => {
  clone.write('ops/commands/grade.ts', 'console.log(process.cwd());');
  clone.write(
    'ops/commands/import-text.ts',
    `console.log(require('../../contract/command/user-path.ts').userPath('.'));`,
  );
  const ran = { code: 0, stdout: `${clone.at('home')}\n` };
  const settings = { npm_config_target_arch: 'x64' };
  expect(
    await type('npm --prefix .. run -s --no-audit --unsafe-perm --omit=dev grade -- --json', settings),
  ).toMatchObject(ran);
  expect(await type('npm run -s import-text')).toMatchObject(ran);
  const outerScript = { npm_lifecycle_script: 'make', npm_config_remove: 'true', INIT_CWD: '/' };
  expect(await type('node ../ops/bootstrap.cjs ops/commands/import-text.ts', outerScript)).toMatchObject(ran);
});
