/** The shipped folders' mutants and slips, played in this process. */
import { join } from 'node:path';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { transformSync } from 'esbuild';
import type { Suite } from '#content/families/folder/kit.d.ts';
import { slippedProgram, slips, type Slip } from '#content/families/folder/testing/slips.ts';
import kit from '../../kit/index.ts';
import { toy } from '../../testing/toy.ts';

function loadSuite(source: string): Suite {
  const module = { exports: {} as { default?: Suite } };
  // oxlint-disable-next-line typescript/no-implied-eval -- The suite is ours.
  new Function('module', 'require', transformSync(source, { loader: 'ts', format: 'cjs' }).code)(
    module,
    () => kit.exported,
  );
  return module.exports.default!;
}

/** A slip in the register's query shows reliably only once rounds end with a majority. */
const stepsWritten = ({ kata, step }: Slip): number => (kata === 'quorum-register' && step === 4 ? 7 : step);

export const wrongPrograms = (['quorum-register', 'causal-broadcast'] as const).flatMap((slug) => {
  const { description, suite, mutants, checks } = parseFolder(
    readFolder(join(import.meta.dirname, '../../../../../katas', slug)),
  );
  const authors = loadSuite(suite);
  const programs = [
    ...mutants.map(({ name, source }) => ({ name, source })),
    ...slips
      .filter(({ kata }) => kata === slug)
      .map((slip) => ({ name: slip.name, source: slippedProgram(slip, stepsWritten(slip)) })),
  ];
  return programs.map(({ name, source }) => ({ slug, name, open: () => toy(description, source, authors, checks) }));
});
