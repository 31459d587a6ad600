/** Java and Rust, through the command itself. */
import { spawnSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folderKatas } from '#content/catalogue.ts';
import { awkward, awkwardSuite } from '#content/families/folder/testing/awkward.ts';
import { type LocalLanguage, localLanguages, localTraits } from '#contract/language/local-languages.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { stepsPassed } from '#contract/verdict/steps.ts';
import { verdictSchema } from '#contract/verdict/verdict.ts';
import { root } from '#ops/build/root.ts';
import { copySolution, edit, run, scratchFolder, startedFolder } from './testing/commands.ts';

const timeout = { timeout: 600_000 };

async function verdictIn(folder: string, ...args: string[]) {
  const { stdout, stderr } = await run(folder, ['grade', '--json', '--seed', '1', ...args]);
  expect(stdout, stderr).not.toBe('');
  return verdictSchema.parse(JSON.parse(stdout));
}

type Edit = [part: string, replacement: string];

/** Each bug, and the call that its verdict must name. In no language does an omission or a mere reply get a line. */
const mutants: Record<LocalLanguage, Record<string, [Edit, call: RegExp]>> = {
  java: {
    'quorum-register': [['+ 1) > env.peers()', '+ 1) >= env.peers()'], /env\.(send|reply)\(/],
    'map-reduce': [['counts.merge(word, 1L, Long::sum)', 'counts.put(word, 1L)'], /env\.mapped\(/],
  },
  rust: {
    'quorum-register': [['+ 1) > self.env.peers()', '+ 1) >= self.env.peers()'], /env\.(send|reply)\(/],
    'map-reduce': [['.or_default() += 1', '.or_default() = 1'], /env\.mapped\(/],
  },
};

/** The register's `read` runs each of these, on one line. */
const slips: Record<LocalLanguage, [name: string, code: string, error: RegExp][]> = {
  java: [
    ['an exception', 'java.util.List.of().get(0);', /ArrayIndexOutOfBoundsException/],
    [
      'a value that cannot travel',
      'env.save(new StringBuilder());',
      /Cannot send or save this java.lang.StringBuilder/,
    ],
    ['a second reply', 'env.reply(request, null); env.reply(request, null);', /already|twice|second/],
    ['a failed assertion', 'assert request < 0;', /AssertionError/],
    ['an enum that cannot load', 'enum Odd { A; final int size = 1 / ordinal(); }', /ArithmeticException/],
    ['endless recursion', 'read(request);', /StackOverflowError/],
    ['an endless loop', 'while (request > 0) {}', /did not finish `read` within 10 s/],
    [
      'endless sending',
      'while (request > 0) env.send(env.id(), new Query(1));',
      /over 100,000 calls in `read`|too many|events/,
    ],
    [
      'a random order',
      'for (long to : Set.copyOf(env.peers())) env.send(to, new Query(0));',
      /random order[^]*TreeSet/,
    ],
    [
      'shared state',
      'class Shared { static long count; } env.send(env.id(), new Query(--Shared.count));',
      /seem to share state/,
    ],
    ['the real clock', 'env.send(env.id(), new Query(-System.nanoTime()));', /not deterministic/],
  ],
  rust: [
    ['a panic', 'None::<u8>.unwrap();', /panic: called `Option::unwrap\(\)`/],
    ['a panic within the library', 'let _ = Duration::ZERO - Duration::from_secs(1);', /overflow when subtracting/],
    ['loading another type', 'self.env.save(&1); self.env.load::<String>();', /expected a value of the type str/],
    ['an endless loop', 'while std::hint::black_box(true) {}', /did not finish `read` within 10 s/],
    [
      'a random order',
      'for to in std::collections::HashSet::<i64>::from_iter(self.env.peers()) { self.env.send(to, Message::Query { request: 0 }) }',
      /random order[^]*BTreeSet/,
    ],
    [
      'shared state',
      'static mut COUNT: i64 = 0; self.env.send(self.env.id(), Message::Query { request: unsafe { COUNT -= 1; COUNT } });',
      /seem to share state/,
    ],
  ],
};
const readBodies = { java: 'write(request, null);', rust: 'self.begin(request, None);' };

describe.each(localLanguages)('a working folder in @%s', (language) => {
  test('a starter builds, fails its first step, and names the line of an error in compiling', timeout, async () => {
    using folder = await startedFolder('quorum-register', language);
    const file = join(folder.path, localTraits[language].solution);
    expect((await run(folder.path, ['grade'])).stdout).toMatch(/^◌ 0 of 8 steps passed[^]*\nStep 1 of 8/);
    const line = edit(file, language === 'java' ? 'this.env = env;' : 'Node { env }', 'nonsense;');
    const { code, stdout, stderr } = await run(folder.path, ['grade', '--json']);
    expect([code, JSON.parse(stdout)]).toMatchObject([1, { kind: 'rejected', reason: 'syntax', line }]);
    expect(stderr).toContain('nonsense;');
    expect(stderr).not.toContain('warning');
  });

  test('awkward values arrive as they left, and printing does no harm', timeout, async () => {
    using folder = await startedFolder('quorum-register', language);
    copySolution('values', language, folder.path);
    expect((await run(folder.path, ['grade'])).stdout).toMatch(/not answered in time[^]*: all arrived\n/);
  });

  test('an older file that is moved into place is built anew, in the folder’s own directory', timeout, async () => {
    using folder = await startedFolder('quorum-register', language);
    const file = copySolution('quorum-register', language, folder.path);
    const grade = () =>
      run(folder.path, ['grade', '--schedules', '1'], { CARGO_TARGET_DIR: join(folder.path, 'shared') });
    expect((await grade()).stdout).toMatch(/^● Passed/);
    writeFileSync(file, 'no program');
    utimesSync(file, 0, 0);
    for (const { stdout } of [await grade(), await grade()]) expect(stdout).toMatch(/^○ Not judged at line 1/);
    expect(existsSync(join(folder.path, 'shared'))).toBe(false);
  });

  test('a missing compiler gets one sentence', async () => {
    using folder = await startedFolder('quorum-register', language);
    const { code, stderr } = await run(folder.path, ['grade'], { PATH: folder.path });
    expect([code, stderr]).toEqual([2, expect.stringMatching(/^(Java|Rust) needs .* install .*https:.*\.\n$/)]);
  });

  test.each(folderKatas)(
    'the starter of $slug builds, and fails at its first step @full',
    timeout,
    async ({ slug }) => {
      using folder = await startedFolder(slug, language);
      const verdict = await verdictIn(folder.path);
      expect([verdict.kind, stepsPassed(verdict)?.passed]).toEqual(['failed', 0]);
    },
  );

  test.each(Object.entries(mutants[language]))(
    'a solution of %s passes, and its mutant fails at its line @full',
    timeout,
    async (kata, [[part, replacement], call]) => {
      using folder = await startedFolder(kata, language);
      const file = copySolution(kata, language, folder.path);
      expect((await verdictIn(folder.path)).kind).toBe('passed');
      edit(file, part, replacement);
      const { line, cause } = leadOf(await verdictIn(folder.path))!;
      expect(readFileSync(file, 'utf8').split('\n')[(cause?.line ?? line ?? 0) - 1]).toMatch(call);
    },
  );

  test('a solution that reads wrong clocks passes @full', timeout, async () => {
    using folder = await startedFolder('lease-lock', language);
    copySolution('lease-lock', language, folder.path);
    expect((await verdictIn(folder.path)).kind).toBe('passed');
  });

  test.each(slips[language])('the verdict names %s, with its line @full', timeout, async (_, code, error) => {
    using folder = await startedFolder('quorum-register', language);
    const body = readBodies[language];
    const line = edit(copySolution('quorum-register', language, folder.path), body, `${code} ${body}`);
    const verdict = await verdictIn(folder.path, '--schedules', '60');
    expect(verdict).toMatchObject({ kind: 'crashed', error: expect.stringMatching(error), line });
  });

  test('keywords as names, and every type of value, reach a node and return @full', timeout, async () => {
    using home = scratchFolder();
    const kata = join(home.path, 'kata');
    mkdirSync(kata);
    writeFileSync(join(kata, 'kata.json'), JSON.stringify(awkward).replace('Awkward', '\\\\u002a/'));
    writeFileSync(join(kata, 'suite.ts'), awkwardSuite);
    using folder = await startedFolder(kata, language);
    copySolution('awkward', language, folder.path);
    expect(await verdictIn(folder.path, '--schedules', '20')).toMatchObject({ kind: 'passed' });
  });
});

test('Java keeps one order for a HashSet of plain objects, and reads a file saved as UTF-16 @java @full', async () => {
  using folder = await startedFolder('quorum-register', 'java');
  const file = copySolution('quorum-register', 'java', folder.path);
  const boxes = 'Set<long[]> boxes = new HashSet<>(); env.peers().forEach(peer -> boxes.add(new long[] {peer}));';
  edit(file, 'for (long peer : env.peers()) {', `${boxes} for (long[] box : boxes) { long peer = box[0]; // é`);
  writeFileSync(file, Buffer.from(`\uFEFF${readFileSync(file, 'utf8').replaceAll('\n', '\r\n')}`, 'utf16le'));
  expect((await verdictIn(folder.path, '--schedules', '60')).kind).toBe('passed');
});

test('the lesson says that Node.java may have no package @java @full', async () => {
  using folder = await startedFolder('quorum-register', 'java');
  edit(join(folder.path, 'Node.java'), 'import dojo.Env;', 'package register; import dojo.Env;');
  expect((await run(folder.path, ['grade'])).stdout).toContain('needs a class Node in no package');
});

/** Between them, their contracts have groups, outputs, a disk and JSON. */
const linted = ['quorum-register', 'map-reduce'];
const quiet = { status: 0, stdout: '', stderr: '' };
const inFolder = (cwd: string, program: string, ...args: string[]) =>
  spawnSync(program, args, { cwd, encoding: 'utf8' });

test.each(linted)('javac finds nothing to warn of in the driver, or for %s @java', async (kata) => {
  using folder = await startedFolder(kata, 'java');
  copySolution(kata, 'java', folder.path);
  const files = globSync('**/*.java', { cwd: folder.path });
  const flags = ['--release', '17', '-encoding', 'UTF-8', '-Xlint:all', '-Xdoclint:all,-missing', '-d', 'classes'];
  expect(inFolder(folder.path, 'javac', ...flags, ...files)).toMatchObject(quiet);
});

test('Java’s driver and solutions pass Checkstyle with Google’s rules @java @full', ({ skip }) => {
  const folders = ['content/families/folder/java', 'ops/commands/working-folder/testing/solutions'];
  const { error, stdout } = inFolder(root, 'checkstyle', '-c', '/google_checks.xml', ...folders);
  skip(error !== undefined, 'It needs Checkstyle 10 or later.');
  expect(stdout).toBe('Starting audit...\nAudit done.\n');
});

test.for(linted)('Clippy finds nothing in the driver, or for %s @rust', timeout, async (kata, { skip }) => {
  skip(inFolder(root, 'cargo', 'clippy', '--version').status !== 0, 'It needs Clippy.');
  using folder = await startedFolder(kata, 'rust');
  copySolution(kata, 'rust', folder.path);
  expect(inFolder(folder.path, 'cargo', 'clippy', '--quiet', '--workspace')).toMatchObject(quiet);
});

test('rustfmt leaves the driver and the solutions as they are @rust', ({ skip }) => {
  skip(inFolder(root, 'rustfmt', '--version').status !== 0, 'It needs rustfmt.');
  const home = 'content/families/folder/rust';
  const files = globSync([`${home}/**/*.rs`, 'ops/commands/working-folder/testing/solutions/*/*.rs'], { cwd: root });
  expect(inFolder(root, 'rustfmt', '--check', '--edition', '2021', '--config-path', home, ...files)).toMatchObject(
    quiet,
  );
});
