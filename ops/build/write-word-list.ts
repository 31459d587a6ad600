/**
 * Writes the list of the katas' words for content/generated, so that only the catalogue has to name a new kata. The
 * catalogue can't import them itself, because every page would then carry all the words.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { catalogue } from '#content/catalogue.ts';
import { root } from './root.ts';

const wordsFile = (slug: string): string => `katas/${slug}/words/words.ts`;

export function writeWordList(folder: string): void {
  const slugs = catalogue.map(({ slug }) => slug).filter((slug) => existsSync(join(root, 'content', wordsFile(slug))));
  const imports = slugs.map((slug, at) => `import { words as kata${at} } from '../${wordsFile(slug)}';\n`);
  const entries = slugs.map((slug, at) => `  ['${slug}', kata${at}],\n`);
  writeFileSync(
    join(folder, 'words.ts'),
    `${imports.join('')}\nexport const words = [\n${entries.join('')}] as const;\n`,
  );
}
