// @slow
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCommand } from '../grade/read-command.ts';
import { newKata } from './new-kata.ts';

/** A new kata, and ways to change it and to run a command beside it. */
function someKata(name = 'likes') {
  const home = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-check-'));
  const path = (file: string) => join(home.path, name, file);
  newKata(path('.'));
  const run = (command: string, ...args: string[]) =>
    spawnSync(process.execPath, [join(import.meta.dirname, `../${command}.ts`), ...args], {
      cwd: home.path,
      encoding: 'utf8',
    });
  const edit = (file: string, part: string | RegExp, replacement: string) =>
    writeFileSync(path(file), readFileSync(path(file), 'utf8').replace(part, replacement));
  return { ...home, folder: path('.'), run, edit };
}

test('a solution that passes the kata but fails a step’s check is a problem, and so is a step that asks nothing', () => {
  using kata = someKata();
  for (const file of ['mutants.json', 'solutions/gossip.ts']) rmSync(join(kata.folder, file));
  // No other schedule has nine adds at one moment, and then only the final reads.
  const crowd = `requests.every((one, nth) => (nth < 9 ? 'amount' in one && one.at === requests[0].at : one.at > 500))`;
  kata.edit('suite.ts', 'for (const read of requests) {', `if (requests[8] && ${crowd}) return 'A crowd.'; $&`);
  const stages = ['reordering', 'duplicates', 'loss', 'restarts'];
  const steps = [
    'calm; requests: read; rules: never-too-high',
    `calm; requests: add${' + add'.repeat(8)}`,
    'calm',
    ...stages,
  ];
  writeFileSync(join(kata.folder, 'steps.md'), steps.map((one) => `## Go\n<!-- stage: ${one} -->\nOn.\n`).join(''));
  const { status, stdout } = kata.run('kata', 'check', 'likes', '--seeds', '1');
  expect(stdout).toMatch(
    /^● Read: .*\n○ The solution acknowledged.js does not pass the check of step 2 in steps.md.\n.*A crowd/,
  );
  expect(stdout).toContain('○ The starter passes step 1, although it does nothing.');
  expect(status).toBe(1);
  const repeated = /To repeat: .*? -- (.*)/.exec(stdout)![1]!.split(' ');
  expect(kata.run('grade', ...repeated).stdout).toContain('A crowd.');
});

test('a type error in the suite comes before the verdicts, and leaves the kata fit;  @full`grade` repeats a cheat', () => {
  using kata = someKata();
  for (const file of ['mutants.json', 'solutions/gossip.ts']) rmSync(join(kata.folder, file));
  kata.edit('suite.ts', /^/, "const count: number = 'none';\n");
  const solution = readFileSync(join(kata.folder, 'solutions/acknowledged.js'), 'utf8');
  mkdirSync(join(kata.folder, 'cheats'));
  writeFileSync(join(kata.folder, 'cheats/quiet.js'), solution.replace('waiting.length > 0', 'false'));
  const { status, stdout } = kata.run('kata', 'check', 'likes', '--seeds', '1');
  expect(stdout).toMatch(/^● Read: .*\n◌ suite.ts has a type error.*\n {2}Line 1: Type 'string' is not assignable/);
  expect(stdout).toMatch(/● The cheat quiet.js breaks all-counted with 1 seed. It earns/);
  expect(status).toBe(0);
  const repeated = /To repeat: .*? -- (.*)/.exec(stdout)![1]!.split(' ');
  expect(kata.run('grade', ...repeated).stdout).toContain('all-counted');
});

test('a wrong solution gets its sentence, and a command that repeats it, even in a folder named like our kata', () => {
  using kata = someKata('quorum-register');
  for (const file of ['mutants.json', 'solutions/gossip.ts']) rmSync(join(kata.folder, file));
  kata.edit('solutions/acknowledged.js', 'waiting.length > 0', 'false');
  const { status, stdout } = kata.run('kata', 'check', 'quorum-register', '--seeds', '1');
  expect(stdout).toMatch(
    /^● Read: .*\n○ The solution acknowledged.js does not pass with seed 1.\n {2}all-counted.*come to \d+\./,
  );
  expect(stdout).toContain('● The starter earns no stage.');
  expect(stdout).toContain('◌ Nothing has broken the rule never-too-high.');
  expect(status).toBe(1);

  const [folder, file, ...seed] = /To repeat: .*? -- (.*)/.exec(stdout)![1]!.split(' ');
  const graded = kata.run('grade', folder!, file!, ...seed, '--json');
  expect(JSON.parse(graded.stdout)).toMatchObject({ kind: 'failed', violations: [{ invariant: 'all-counted' }] });
  writeFileSync(join(kata.path, 'verdict.json'), graded.stdout);
  expect(kata.run('grade', folder!, file!, '--replay', 'verdict.json').stdout).toContain('this schedule breaks a rule');
});

test('a replay asks for the folder if another suite than our later kata’s gave the verdict @full', () => {
  using kata = someKata('paxos');
  const ours = join(import.meta.dirname, '../../../content/katas/paxos/cheats');
  const cheat = join(
    ours,
    readdirSync(ours).find((name) => name.endsWith('.js'))!,
  );
  const save = (...args: string[]) =>
    writeFileSync(join(kata.path, 'verdict.json'), kata.run('grade', ...args, '--seed', '1', '--json').stdout);
  const replay = (...args: string[]) => kata.run('grade', ...args, '--replay', 'verdict.json');

  kata.edit('solutions/acknowledged.js', 'waiting.length > 0', 'false');
  const file = 'paxos/solutions/acknowledged.js';
  save('paxos', file);
  const advice = expect.stringContaining('Name its kata before the file: a folder, or paxos for ours.');
  expect(replay(file)).toMatchObject({ status: 2, stdout: '', stderr: advice });
  expect(replay('paxos', file).status).toBe(1);

  rmSync(kata.folder, { recursive: true });
  save('paxos', cheat);
  expect(replay(cheat)).toMatchObject({ status: 1, stderr: '' });
});

test('a suite that throws is reported once, with its line', () => {
  using kata = someKata();
  kata.edit(
    'suite.ts',
    'const { reply } = read;',
    "const { reply } = read; if (reply.at >= 0) throw new Error('Oops');",
  );
  const { status, stdout, stderr } = kata.run('kata', 'check', 'likes');
  expect(stdout).toMatch(
    /^● Read: .*\n○ suite.ts fails at line 15: .*Oops.*\n {2}To repeat: .*\n◌ .*left out 6 more programs\.\n\nNot fit to set/,
  );
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
});

test('a changed description refreshes the types, although the mutants no longer fit', () => {
  using kata = someKata();
  kata.edit('kata.json', '"all-counted"', '"none-lost"');
  const { status, stdout } = kata.run('kata', 'check', 'likes');
  expect(stdout).toContain('○ mutants.json: never-repeats.killedBy must name a rule');
  expect(status).toBe(1);
  expect(readFileSync(join(kata.folder, 'generated/types/shapes.d.ts'), 'utf8')).toContain("'none-lost'");
});

test('grade needs only the description and the suite, and explains a mistake in those', async () => {
  using kata = someKata();
  kata.edit('mutants.json', '{', '');
  const args = [kata.folder, '--exec', 'true'];
  expect(await readCommand(args)).toMatchObject({ folder: { slug: 'likes' }, request: { kata: 'likes' } });
  kata.edit('kata.json', '"max": 3', '"max": 9');
  await expect(readCommand(args)).rejects.toThrow('kata.json: nodes.max must be at most 7.');
});

test('a solution that passes gets its CPU time and its peak memory', () => {
  using kata = someKata();
  for (const file of ['mutants.json', 'solutions/acknowledged.js']) rmSync(join(kata.folder, file));
  const { status, stdout } = kata.run('kata', 'check', 'likes', '--seeds', '1');
  const figures =
    /^● Read: .*\n● The solution gossip.ts .*\n {2}A verdict takes ([\d.]+) s of CPU time, .* (\d+) of the 256 MiB/;
  const [, seconds, peakMib] = figures.exec(stdout) ?? [];
  expect(Number(seconds)).toBeGreaterThan(0);
  expect(Number(peakMib)).toBeGreaterThan(0);
  expect(status).toBe(0);
});

test('a folder in other letter case is checked and graded, and a cheat that was never read only warns @full', () => {
  using kata = someKata();
  for (const file of ['mutants.json', 'solutions/gossip.ts']) rmSync(join(kata.folder, file));
  cpSync(join(kata.folder, 'solutions'), join(kata.folder, 'Cheats'), { recursive: true });
  renameSync(join(kata.folder, 'kata.json'), join(kata.folder, 'Kata.json'));
  writeFileSync(join(kata.folder, 'step.md'), '');
  const { status, stdout } = kata.run('kata', 'check', 'likes', '--seeds', '1');
  expect(stdout).toMatch(/^● Read: .* 1 solution and 1 cheat\.\n◌ Ignored: step\.md\.\n◌ step\.md .* steps\.md/);
  expect(stdout).toMatch(/◌ The cheat acknowledged\.js passes[^]*Fit to set/);
  expect(status).toBe(0);
  const repeated = /To repeat: .*? -- (.*)/.exec(stdout)![1]!.split(' ');
  expect(kata.run('grade', ...repeated).status).toBe(0);
});

test('the check says what the opening shows, and a caption without an event makes the kata unfit @full', () => {
  using kata = someKata();
  for (const file of ['mutants.json', 'solutions/gossip.ts']) rmSync(join(kata.folder, file));
  kata.edit('opening.md', /$/, '\n<!-- execution; requests: add -->\n- Event 39: All agree.\n');
  const { status, stdout } = kata.run('kata', 'check', 'likes', '--seeds', '1');
  expect(stdout).toMatch(/○ opening.md has a caption for event 39, but .*\n {2}- Event 1: Node /);
  expect(stdout).toContain('mend the problem above');
  expect(status).toBe(1);
});
