/** The code that a learner gets for a kata that is not a folder. Each function takes the kata's directory. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileNameIn, type Language, languageTraits } from '#contract/language/languages.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { bareContracts } from '../source/bare-contract.ts';
import { goSignatures } from './signatures/go.ts';
import { pythonSignatures } from './signatures/python.ts';
import { javascriptSignatures, typescriptSignatures } from './signatures/typescript.ts';

const read = (...path: string[]): string => readFileSync(join(/* turbopackIgnore: true */ ...path), 'utf8');

const includeLine = /^[\t ]*(?:\/\/|#) include: (\w+)\/(\w+)\n/gm;
const fences = { 'api.d.ts': 'ts', 'api.pyi': 'python', 'api.go': 'go' };

/** In a variant's contract, a line such as `// include: payments/request` stands for text in its family's contracts.md. */
export function readContract(directory: string, language: Language): string {
  const file = languageTraits[language].contract;
  return read(directory, file).replace(includeLine, (line, family: string, name: string) => {
    const sections = read(directory, '../../families', family, 'contracts.md').split(/^## /m);
    const section = sections.find((text) => text.startsWith(`${name}\n`)) ?? '';
    const shared = new RegExp(`^\`{3}${fences[file]}\n([^]*?)^\`{3}$`, 'm').exec(section)?.[1];
    if (shared === undefined) throw new Error(`${join(directory, file)} has “${line.trim()}”, which names no text.`);
    return shared;
  });
}

export const readStarter = (directory: string, language: Language): string =>
  read(directory, fileNameIn(language, 'starter'));

const signatureWriters = {
  typescript: typescriptSignatures,
  javascript: javascriptSignatures,
  python: pythonSignatures,
  go: goSignatures,
};

/** The initial text of an attempt from memory: the declarations that the judge asks for, with empty bodies. */
export function readSignatures(directory: string, language: Language, { slug, fromMemory }: Kata): string {
  const bare = (source: string): string => bareContracts({ [language]: source })[language]!;
  return signatureWriters[language]({
    slug,
    contract: bare(readContract(directory, language)),
    starter: bare(readStarter(directory, language)),
    isAsked: (name) => name.toLowerCase().endsWith(fromMemory?.part ?? ''),
  });
}
