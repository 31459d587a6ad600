/** Holds every kata in a folder that we ship, and the template, to what `kata check` asks. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { judgedForAuthor } from '#content/kata-files/judged-folder.ts';
import { languages } from '#contract/language/languages.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { createJudge } from '#grader/judge.ts';
import { root } from '#ops/build/root.ts';
import { painter } from '../grade/paint.ts';
import { prepareLanguage } from '../grade/prepare-language.ts';
import { type Grading, programsOf, tryProgram } from '#content/folder-files/check/check-kata.ts';
import { billedGrading } from './check-folder.ts';
import { findingLines } from './check-text.ts';
import { template } from './new-kata.ts';
import { typeProblemsIn } from './testing/type-problems.ts';
import { writeGenerated } from './write-generated.ts';

const shipped = catalogue.filter(({ inFolder }) => inFolder).map(({ slug }) => join(root, 'content/katas', slug));
const folders = [...shipped, template].map((folder) => {
  const files = readFolder(folder);
  const kata = parseFolder(files);
  return { folder, files, kata, slug: kata.description.slug };
});

const katas = folders.map(({ kata }) => judgedForAuthor(kata));
const judge = createJudge({ katas, children: 1, forAuthor: true });
afterAll(() => judge.close());

const fully = billedGrading(judge);
/** A pass takes long, and the full run gives each solution 10,000 schedules. */
const briefly: Pick<Grading, 'grade'> = { grade: (request) => fully.grade({ schedules: 100, ...request }) };

describe.each(folders)('$slug', ({ folder, files, kata, slug }) => {
  const { description, solutions, mutants } = kata;
  const sample = [solutions.find(({ language }) => language === 'typescript') ?? solutions[0], mutants[0]];
  // All folders share the judge's code, so the first one shows CI each language and each of its rules.
  const firstOfRule = mutants.filter((one) => one === mutants.find(({ killedBy }) => killedBy === one.killedBy));
  const inCi: unknown[] = folder === shipped[0] ? [...solutions, ...firstOfRule] : sample;

  for (const [role, program] of programsOf(kata)) {
    const { file, language, source } = program;
    const needs = language === 'go' ? ' @go' : '';
    const pace = needs || (folder === shipped[0] && sample.includes(program) ? '' : ' @slow');
    const mark = inCi.includes(program) || (role === 'starter' && folder === shipped[0]) ? pace : `${needs} @full`;
    const expected = {
      solution: 'passes',
      starter: 'earns no stage',
      'own starter': 'earns no stage',
      mutant: 'dies',
      cheat: 'fails',
    }[role];

    test(`the ${role} ${file} ${expected}${mark}`, async () => {
      await prepareLanguage(language, () => undefined);
      const seeds = role === 'mutant' || role === 'cheat' ? byDepth(1, 10) : 1;
      const finding = await tryProgram(kata, role, program, role === 'solution' ? briefly : fully, { seeds });
      expect(finding.wrong.length, findingLines(finding, folder, painter(false)).join('\n')).toBe(0);
      // The check only warns of a mutant that survives, and we ship none.
      const survived = finding.verdicts.filter(({ kind }) => role === 'mutant' && kind === 'passed');
      expect(survived.map(({ seed }) => seed)).toEqual([]);
    });

    if (role === 'solution')
      test(`the solution ${file} passes 10,000 schedules${needs} @full`, async () => {
        await prepareLanguage(language, () => undefined);
        const verdict = await judge.grade({ kata: slug, language, source, seed: 2, schedules: 10_000 });
        expect(verdict).toMatchObject({ kind: 'passed', schedules: 10_000 });
      });
  }

  test('each rule has a mutant that it must kill', () => {
    const killers = mutants.map(({ killedBy }) => killedBy);
    expect(Object.keys(description.rules).filter((rule) => !killers.includes(rule))).toEqual([]);
  });

  // The catalogue reads only kata.json, so it offers every language.
  test('it has its own starter in every language, or in none', () => {
    expect([0, languages.length]).toContain(kata.starters.length);
  });

  // The formatter's check covers both files.
  test.each(['kata.json', 'suite.ts'])('its %s has at most 200 lines', (file) => {
    expect(files.get(file)!.trimEnd().split('\n').length).toBeLessThanOrEqual(200);
  });

  test('its suite, solutions and starter fit the generated types, and the linter accepts its suite @slow', () => {
    using copy = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-types-'));
    cpSync(folder, copy.path, { recursive: true });
    writeGenerated(copy.path, description);
    expect(typeProblemsIn(copy.path)).toEqual([]);
    const args = [join(root, 'node_modules/oxlint/bin/oxlint'), '-c', join(root, 'oxlint.config.ts'), 'suite.ts'];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd: copy.path, encoding: 'utf8' });
    expect(status, stdout).toBe(0);
  });
});
