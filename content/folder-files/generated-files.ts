/** What an author's editor needs, so that a folder has types without installing anything. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { contractOf, starterOf } from '../families/folder/contracts/index.ts';
import { pythonModuleOf } from '../kata-definition/kata.ts';
import { type Description, descriptionSchema } from '#contract/folder/description.ts';
import { findValueType } from '#contract/folder/value-type.ts';
import { fileNameIn, languages } from '#contract/language/languages.ts';
import { sandboxGlobals } from '#contract/language/sandbox-globals.ts';
import type { Program } from './parse-mutants.ts';

/** The author may change it. `rootDirs` lets a program import './SLUG', as it does on a site. */
export const tsconfig = `{
  "compilerOptions": {
    "target": "ESNext",
    "lib": ["ESNext"],
    "module": "ESNext",
    "moduleResolution": "Bundler",
    "types": [],
    "strict": true,
    "noEmit": true,
    "allowJs": true,
    "rootDirs": [".", "solutions", "cheats", "generated"],
    "paths": { "quorum-dojo/kit": ["./generated/types/kit.d.ts"] }
  },
  "include": ["suite.ts", "starter.*", "solutions", "cheats", "generated/*.ts", "generated/types"]
}
`;

/** It also marks the folder `generated` as ours to delete. */
export const gitignore = '# `kata check` replaces this whole folder.\n*\n';

/** Texts by their paths within the folder `generated`. `root` is the repository's, and the mutants are there for `grade`. */
export const generatedFiles = (
  root: string,
  description: Description,
  mutants: readonly Program[],
): Map<string, string> =>
  new Map([
    ['.gitignore', gitignore],
    [
      'types/kit.d.ts',
      readFileSync(join(/* turbopackIgnore: true */ root, 'content/families/folder/kit.d.ts'), 'utf8'),
    ],
    ['types/shapes.d.ts', shapesOf(description)],
    ['types/globals.d.ts', sandboxGlobals],
    ['kata.schema.json', `${JSON.stringify(editorSchema(), null, 2)}\n`],
    [`${description.slug}.d.ts`, contractOf(description, 'typescript')],
    [`${pythonModuleOf(description.slug)}.pyi`, contractOf(description, 'python')],
    ['api.go', contractOf(description, 'go')],
    ...languages.map((language) => [fileNameIn(language, 'starter'), starterOf(description, language)] as const),
    ...mutants.map(({ file, source }) => [`mutants/${file}`, source] as const),
  ]);

/** Editors know this draft best. Without the two extra keywords, VS Code would flag what we accept. */
const editorSchema = () => ({
  ...z.toJSONSchema(descriptionSchema, { io: 'input', target: 'draft-7' }),
  allowComments: true,
  allowTrailingCommas: true,
});

/** The types that kit.d.ts imports. The schema has checked every name, so none needs escaping. */
function shapesOf({ operations, outputs, rules, scenes = {}, groups = {} }: Description): string {
  const replies = Object.entries(operations).map(
    ([name, { reply }]) => `  ${name}: ${reply ? typeOf(reply) : 'never'};`,
  );
  return `/** Written from kata.json by \`kata check\`. */
import type { Json } from './kit.d.ts';

export type Operation =${unionOf(callsOf('operation', operations))};

export type Replies = {
${replies.join('\n')}
};

export type Handed =${unionOf(callsOf('output', outputs))};

export type RuleId =${unionOfTexts(Object.keys(rules).filter((id) => !rules[id]!.budget))};

export type SceneId =${unionOfTexts(Object.keys(scenes))};

export type GroupName =${unionOfTexts(Object.keys(groups))};
`;
}

const unionOf = (members: string[]): string => members.map((member) => `\n  | ${member}`).join('') || ' never';

const unionOfTexts = (texts: string[]): string => unionOf(texts.map((text) => `'${text}'`));

const callsOf = (tag: string, calls: Description['outputs']): string[] =>
  Object.entries(calls).map(([name, call]) => {
    const fields = Object.entries(call.arguments).map(([field, type]) => `; ${field}: ${typeOf(type)}`);
    return `{ ${tag}: '${name}'${fields.join('')} }`;
  });

function typeOf(spelled: string): string {
  const { scalar, isList, orNull } = findValueType(spelled)!;
  const name = scalar === 'integer' ? 'number' : scalar === 'json' ? 'Json' : scalar;
  return `${name}${isList ? '[]' : ''}${orNull ? ' | null' : ''}`;
}
