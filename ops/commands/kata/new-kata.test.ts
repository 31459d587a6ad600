// @slow
import { existsSync, mkdirSync, mkdtempDisposableSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { goPackageOf } from '#content/families/folder/contracts/names.ts';
import { programsOf } from '#content/folder-files/check/check-kata.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { templateIn, templateSlugs, withSlug } from '#content/folder-files/template.ts';
import { laterKatas } from '#content/reserved-slugs.ts';
import { folderWord } from '../grade/kata-folder.ts';
import { pythonModuleOf } from '#content/kata-definition/kata.ts';
import { root } from '#ops/build/root.ts';
import { blocksOf } from '#ops/checks/manual/testing/pages.ts';
import { newKata, template } from './new-kata.ts';
import { typeProblemsIn } from './testing/type-problems.ts';
import { writeGenerated } from './write-generated.ts';

const scratch = () => mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-new-'));
const { description } = parseFolder(readFolder(template));

test('a new kata takes its slug from its folder, which may already hold a repository', () => {
  using home = scratch();
  const folder = join(home.path, '03 Zähler_Two');
  mkdirSync(join(folder, '.git'), { recursive: true });
  newKata(folder);
  expect(parseFolder(readFolder(folder)).description.slug).toBe('zahler-two');
  expect(existsSync(join(folder, 'generated/zahler-two.d.ts'))).toBe(true);
  expect(() => newKata(join(home.path, '42'))).toThrow('Cannot make a slug of "42".');
});

test.each(templateSlugs)('a copy of %s differs only in its slug, and in no language imports the old one', (from) => {
  using home = scratch();
  const folder = join(home.path, 'week-three');
  newKata(folder, from);
  const original = parseFolder(readFolder(templateIn(root, from)));
  const copy = parseFolder(readFolder(folder));
  const { sequelOf, track, buildsOn, ...kept } = original.description;
  expect(copy.description).toEqual({ ...kept, $schema: './generated/kata.schema.json', slug: 'week-three' });
  const sources = (kata: typeof copy) =>
    programsOf(kata)
      .map(([, { source }]) => source)
      .join('\n');
  expect(sources(copy)).toContain('./week-three');
  expect(sources(copy)).not.toMatch(
    new RegExp(`\\./${from}|(from|import) ${pythonModuleOf(from)}|${goPackageOf(from)}`),
  );
});

test('every way to import a contract is renamed, also in a mutant’s edit, and nothing else is', () => {
  const importing = (slug: string, module: string, go: string) => ({
    'solutions/a.js': `/** @import { Environment } from "./${slug}.js" */ const counter = './counter-two';`,
    'solutions/a.py': `import ${module}\nfrom ${module} import Timer\nself.counter_kata.x: ${module}.Environment`,
    'solutions/a.go': `import "dojo/${go}"\nvar env ${go}.Env`,
    'mutants.json': JSON.stringify([`from "./${slug}"`, `"dojo/${go}"`, `\t${go}.Env`, `\nfrom ${module} import`]),
  });
  const files = new Map([
    ...readFolder(template),
    ...Object.entries(importing('counter', 'counter_kata', 'counterkata')),
  ]);
  expect(Object.fromEntries(withSlug(files, 'page-views'))).toMatchObject(
    importing('page-views', 'page_views', 'pageviews'),
  );
});

test('a new kata may have the name of a later kata of ours, and grade then means the folder', () => {
  using home = scratch();
  const { slug } = laterKatas[0]!;
  expect(newKata(join(home.path, slug))).toBe(slug);
  expect([folderWord(slug), folderWord('quorum-register')]).toEqual([slug, './quorum-register']);
});

test('a copy never takes a reserved slug, which no site would accept', () => {
  using home = scratch();
  expect(newKata(join(home.path, 'quorum-register'), 'quorum-register')).toBe('our-quorum-register');
});

test.each([
  ['raft-election', 'that kata is not a folder'],
  ['../families', 'we ship no such kata'],
])('asking for a copy of %s lists the katas that can be copied, and writes nothing', (from, reason) => {
  using home = scratch();
  const folder = join(home.path, 'mine');
  expect(() => newKata(folder, from)).toThrow(`${reason}. Choose one of: counter, causal-broadcast, quorum-register`);
  expect(existsSync(folder)).toBe(false);
});

test('nothing that an author wrote is overwritten', () => {
  using home = scratch();
  writeFileSync(join(home.path, 'tsconfig.json'), 'mine');
  expect(() => newKata(home.path)).toThrow('it is not empty');
  expect(() => newKata(join(home.path, 'tsconfig.json'))).toThrow('a file is in the way');
  writeGenerated(home.path, description);
  expect(readFileSync(join(home.path, 'tsconfig.json'), 'utf8')).toBe('mine');

  mkdirSync(join(home.path, 'other/generated'), { recursive: true });
  expect(() => writeGenerated(join(home.path, 'other'), description)).toThrow('Rename or delete it');
});

test('a refresh drops outdated files, and writes through no link', () => {
  using home = scratch();
  const folder = join(home.path, 'old');
  newKata(folder);
  writeFileSync(join(home.path, 'outside'), 'mine');
  symlinkSync(join(home.path, 'outside'), join(folder, 'generated/counter.d.ts'));
  writeGenerated(folder, description);
  expect(existsSync(join(folder, 'generated/old.d.ts'))).toBe(false);
  expect(readFileSync(join(home.path, 'outside'), 'utf8')).toBe('mine');
});

test('an editor narrows requests, and flags the mistakes in a suite and a solution', () => {
  using home = scratch();
  const folder = join(home.path, 'likes');
  newKata(folder);
  const mistakes = [
    "import { defineSuite, type History, type Request } from 'quorum-dojo/kit';",
    "export const right = (one: Request): number | undefined => (one.operation === 'add' ? one.amount : one.reply?.value);",
    'export const notNarrowed = (one: Request) => one.amount;',
    "export const wrongReply = (one: Request): number | undefined => (one.operation === 'add' ? one.reply?.value : 0);",
    'export const noOutputs = ({ outputs }: History) => outputs.map((output) => output.value);',
    "defineSuite({ request: () => ({ operation: 'add' }) });",
    "defineSuite({ request: () => ({ operation: 'subtract' }) });",
    "defineSuite({ request: () => ({ operation: 'read' }), always: { unknown: () => false } });",
    "defineSuite({ request: () => ({ operation: 'read' }), always: { answered: () => true } });",
    'setTimeout(() => {});',
  ];
  writeFileSync(join(folder, 'suite.ts'), mistakes.join('\n'));
  const solution = "import type { Environment } from './likes';\n(null! as Environment).reply(1, 'one');";
  writeFileSync(join(folder, 'solutions/wrong.ts'), solution);
  expect(typeProblemsIn(folder).map((problem) => problem.split(':')[0])).toEqual([
    'solutions/wrong.ts(2)',
    ...[3, 4, 5, 6, 7, 8, 9, 10].map((line) => `suite.ts(${line})`),
  ]);
});

test('the manual builds the counter that `kata new` writes', () => {
  const bare = (text: string) => text.replace(/\s+/g, '');
  const files = [...readFolder(template).values()].map(bare).join('\n');
  const blocks = ['json', 'ts'].flatMap((language) => blocksOf('docs/teach/writing-a-kata.md', language));
  expect(blocks.length).toBeGreaterThan(3);
  expect(blocks.filter((block) => !files.includes(bare(block)))).toEqual([]);
});
