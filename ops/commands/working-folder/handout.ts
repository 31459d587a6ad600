/** What a learner gets of a kata, and the files of a working folder that follow from it. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { javaFiles } from '#content/families/folder/contracts/java.ts';
import { rustFiles } from '#content/families/folder/contracts/rust.ts';
import { pythonModuleOf } from '#content/kata-definition/kata.ts';
import type { Description } from '#contract/folder/description.ts';
import type { Language } from '#contract/language/languages.ts';
import type { LocalLanguage } from '#contract/language/local-languages.ts';
import { sandboxGlobals, sandboxLibraries } from '#contract/language/sandbox-globals.ts';
import { goVersion } from '#grader/sandbox/go/toolchain/hooks.ts';
import { root } from '#ops/build/root.ts';
import { UsageError } from '../grade/exit-code.ts';
import { solutionFile, stateFolder, verdictFile } from '../grade/working-folder.ts';

export type Code =
  | { language: Language; contract: string; starter: string }
  | { language: LocalLanguage; description: Description };

/** It never has a suite, a solution or a hint. */
export interface Handout {
  slug: string;
  /** The slug by which a program imports the contract. It differs from `slug` only in a cohort's own kata. */
  name: string;
  title: string;
  /** Markdown. */
  task: string;
  /** Those in the task, by their paths. */
  pictures: ReadonlyMap<string, Buffer>;
  code: Code;
}

export const taskFile = 'task.md';

/** Texts by their paths. */
type Files = Record<string, string>;

export const handoutFiles = ({ name, task, code }: Handout): Files => ({
  [taskFile]: task,
  '.gitignore': `/${stateFolder}\n/${verdictFile}\n${code.language === 'rust' ? '/target\n' : ''}`,
  ...('description' in code ? localFiles(code.language, code.description) : siteFiles(name, code)),
});

export const asJson = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

function siteFiles(name: string, { language, contract, starter }: Extract<Code, { starter: string }>): Files {
  const solution = { [solutionFile(language)]: starter };
  switch (language) {
    case 'typescript':
    case 'javascript':
      return { ...solution, [`${name}.d.ts`]: contract, 'globals.d.ts': sandboxGlobals, 'tsconfig.json': tsconfig };
    case 'python':
      return { ...solution, [`${pythonModuleOf(name)}.pyi`]: contract, 'pyrightconfig.json': pyrightconfig };
    case 'go': {
      const contractPackage = /^package (\w+)$/m.exec(contract)?.[1];
      if (contractPackage === undefined)
        throw new UsageError('Cannot start this kata, because its contract has no package.');
      return { ...solution, [`${contractPackage}/api.go`]: contract, 'go.mod': `module dojo\n\ngo ${goVersion}\n` };
    }
  }
}

const tsconfig = asJson({
  compilerOptions: {
    target: 'ESNext',
    lib: sandboxLibraries.map((file) => file.replaceAll(/^lib\.|\.d\.ts$/g, '')),
    module: 'ESNext',
    moduleResolution: 'Bundler',
    types: [],
    strict: true,
    noEmit: true,
    allowJs: true,
  },
});

/** The judge has the contract's module, and the folder only its types. */
const pyrightconfig = asJson({ pythonVersion: '3.14', reportMissingModuleSource: false });

/** Each folder has its own copy of the driver, so an editor finds it, and the folder builds without us. */
function localFiles(language: LocalLanguage, description: Description): Files {
  const home = join(root, 'content/families/folder', language);
  const driver = globSync(['*.java', '{,derive/}Cargo.toml', '{,derive/}src/*.rs'], { cwd: home });
  return {
    ...Object.fromEntries(driver.map((path) => [`dojo/${path}`, readFileSync(join(home, path), 'utf8')])),
    ...{ java: javaFiles, rust: rustFiles }[language](description),
  };
}
