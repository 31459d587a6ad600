/** Tells the judge where to find each kata's hidden suite. The judge has no catalogue of its own. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Description } from '#contract/folder/description.ts';
import type { GoKata, JudgedKata } from '#contract/judge/judged-kata.ts';
import { judgedKatas } from '../catalogue.ts';
import { pythonModuleOf } from '../kata-definition/kata.ts';
import { parseAuthorsText } from '../kata-text/parse-text.ts';
import { writtenSteps } from '../kata-text/steps.ts';
import { findDescription } from './find-description.ts';
import { folderSteps } from './folder-steps.ts';
import { judgedFolder } from './judged-folder.ts';
import { readContract } from './read-code.ts';
import { readWording } from './read-vocabulary.ts';

let kept: JudgedKata[] | undefined;

/** Every kata that accepts code, as `createJudge` takes them. It is read once, because that parses every lesson. */
export const suiteFiles = (): JudgedKata[] => (kept ??= readSuiteFiles());

const readSuiteFiles = (): JudgedKata[] =>
  judgedKatas.map(({ slug, schedules, fromMemory, languages }) => {
    const home = join(import.meta.dirname, '../katas', slug);
    const description = findDescription(slug);
    if (description) return folderKataIn(home, description);
    const folder = join(home, 'suite');
    const facadeFile = join(home, 'facade', 'index.ts');
    const driverFile = join(home, 'python', 'driver.py');
    const staticFile = join(folder, 'static', 'index.ts');
    return {
      slug,
      schedules,
      suiteFile: join(folder, 'index.ts'),
      ...(existsSync(staticFile) && { staticFile }),
      ...(existsSync(facadeFile) && { facadeFile }),
      ...(existsSync(driverFile) && {
        python: { module: pythonModuleOf(slug), stub: readContract(home, 'python'), driverFile },
      }),
      ...(existsSync(join(home, 'go')) && { go: goKataIn(home) }),
      wordings: Object.fromEntries(languages.map((language) => [language, readWording(home, language)])),
      ...(fromMemory && { parts: { [fromMemory.part]: join(folder, 'parts', `${fromMemory.part}.ts`) } }),
    };
  });

/** A test holds our own folders to all that `kata check` asks. */
function folderKataIn(home: string, description: Description): JudgedKata {
  const read = (file: string): string => (existsSync(join(home, file)) ? readFileSync(join(home, file), 'utf8') : '');
  const steps = writtenSteps(parseAuthorsText('steps.md', read('steps.md')));
  return judgedFolder(description, read('suite.ts'), folderSteps(steps, description).checks);
}

/** `home` holds api.go and the folder go. */
function goKataIn(home: string): GoKata {
  const contract = readContract(home, 'go');
  const driverFolder = join(home, 'go');
  const family = /"dojo\/families\/(\w+)"/.exec(readFileSync(join(driverFolder, 'driver.go'), 'utf8'))?.[1];
  return {
    name: /^package (\w+)/m.exec(contract)![1]!,
    contract,
    driverFolder,
    ...(family && { family: { name: family, folder: join(import.meta.dirname, '../families', family, 'go') } }),
    exports: JSON.parse(readFileSync(join(driverFolder, 'exports.json'), 'utf8')) as GoKata['exports'],
  };
}
