/** Tells the judge how to take a kata in a folder. All such katas share one family's code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Description } from '#contract/folder/description.ts';
import { schedulesMax } from '#contract/folder/limits.ts';
import type { OpeningPick } from '#contract/folder/opening.ts';
import { checksPart, type FolderCheck } from '#contract/folder/steps.ts';
import type { FolderKata, GoKata, JudgedKata, PythonKata } from '#contract/judge/judged-kata.ts';
import { languages } from '#contract/language/languages.ts';
import { goBindingOf, pythonBindingOf } from '../families/folder/contracts/bindings.ts';
import { goConstructorOf, goContract } from '../families/folder/contracts/go.ts';
import { goPackageOf } from '../families/folder/contracts/names.ts';
import { pythonModuleOf } from '../kata-definition/kata.ts';
import { readFolderWording } from './read-vocabulary.ts';

const family = join(import.meta.dirname, '../families/folder');

/** `suite` is the text of the folder's suite.ts, and `checks` come from its steps.md. */
export const judgedFolder = (description: Description, suite: string, checks?: readonly FolderCheck[]): JudgedKata => ({
  slug: description.slug,
  schedules: schedulesMax,
  suiteFile: join(family, 'suite/index.ts'),
  facadeFile: join(family, 'facade/index.ts'),
  folder: { description, suite, checks, kitFile: join(family, 'suite/kit/index.ts') },
  python: pythonKataOf(description),
  go: goKataOf(description),
  wordings: Object.fromEntries(languages.map((language) => [language, readFolderWording(description, language)])),
});

/** Also has the part that plays only the checks. It is easy to pass, so it must never judge a learner. */
export const judgedForAuthor = ({ description, suite, checks }: Omit<FolderKata, 'kitFile'>): JudgedKata => ({
  ...judgedFolder(description, suite, checks),
  ...(checks?.length && { parts: { [checksPart]: join(family, 'suite/checks-alone.ts') } }),
});

/** Its run is the execution for the kata's opening. The pick reaches its suite as a check would. */
export const judgedForOpening = (
  { description, suite }: Omit<FolderKata, 'kitFile'>,
  pick: OpeningPick,
): JudgedKata => ({
  ...judgedFolder(description, suite, [{ ...pick, step: 0, rules: [] }]),
  suiteFile: join(family, 'suite/opening.ts'),
});

const pythonKataOf = (description: Description): PythonKata => ({
  module: 'folder_kata',
  stub: readFileSync(join(family, 'api.pyi'), 'utf8'),
  driverFile: join(family, 'python/driver.py'),
  own: { module: pythonModuleOf(description.slug), binding: pythonBindingOf(description) },
});

function goKataOf(description: Description): GoKata {
  const name = goPackageOf(description.slug);
  return {
    name: 'folder',
    driverFolder: join(family, 'go'),
    exports: { Node: goConstructorOf(name) },
    own: { name, contract: goContract(description), binding: goBindingOf(description) },
  };
}
