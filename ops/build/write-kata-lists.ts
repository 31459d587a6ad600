/**
 * Writes lists of the katas' words, rubrics and mistakes in the wild for content/generated, so that only the catalogue
 * has to name a new kata. The catalogue can't import these itself: every page would then carry all the words, and
 * browsers would get the keys.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { catalogue } from '#content/catalogue.ts';
import { root } from './root.ts';

const content = join(root, 'content');

/** `name` is what each kata's `file` exports, and what `list` exports by slug. A kata may lack the file. */
const lists = [
  { name: 'words', file: 'words/words.ts', list: 'words.ts' },
  { name: 'rubrics', file: 'rubric-key.ts', list: 'rubric-key.ts' },
  { name: 'wild', file: 'wild.ts', list: 'wild.ts' },
];

export function writeKataLists(folder: string): void {
  for (const { name, file, list } of lists) {
    const found = catalogue
      .map(({ slug }) => ({ slug, module: join(content, 'katas', slug, file) }))
      .filter(({ module }) => existsSync(module));
    const imports = found.map(
      ({ module }, at) => `import { ${name} as kata${at} } from '${relative(join(content, 'generated'), module)}';\n`,
    );
    const entries = found.map(({ slug }, at) => `  ['${slug}', kata${at}],\n`);
    writeFileSync(
      join(folder, list),
      `${imports.join('')}\nexport const ${name} = [\n${entries.join('')}] as const;\n`,
    );
  }
}
