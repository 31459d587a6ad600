/** Reads a kata's texts, rules and stages: ours from disk, and a cohort's own from the database. Checks no policy. */
import { parseWithoutMutants } from '#content/folder-files/parse-folder.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { folderMaterial, readShippedMaterial, type KataTexts, type Material } from '#content/kata-files/material.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import type { Reading } from '../bulk-sql.ts';
import { readKata, type AttemptedKata } from './own-rows.ts';
import { oncePerVersion } from './read-version.ts';

const readOwnMaterial = oncePerVersion((files, { kata, pictures }) =>
  folderMaterial(parseWithoutMutants(files), kata, pictures),
);

/** `version` is a verdict's, and replaces the kata's own. After the first time, this costs no statement. */
export const readMaterial = (reading: Reading, { slug, own }: Kata, version?: number | null): Promise<Material> =>
  own ? readOwnMaterial(reading, slug, version ?? own.version) : readShippedMaterial(slug);

/** The texts that an attempt has. Unlike `readMaterial`, this needs no build, so workers use it. Throws if the kata is gone. */
export async function readAttemptTexts(reading: Reading, attempt: AttemptedKata): Promise<KataTexts> {
  const kata = await readKata(reading, attempt);
  return kata?.own ? (await readMaterial(reading, kata)).texts : readKataTexts(attempt.kata);
}
