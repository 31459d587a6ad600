/** Reads a kata's texts, rules and stages: ours from disk, and a cohort's own from the database. Checks no policy. */
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseWithoutMutants } from '#content/folder-files/parse-folder.ts';
import { readShippedPictures } from '#content/folder-files/whole/shipped-pictures.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import {
  folderMaterial,
  readShippedMaterial,
  type KataTexts,
  type Material,
  withPictures,
} from '#content/kata-files/material.ts';
import { oncePerKata, readKataTexts } from '#content/kata-files/read-kata.ts';
import { parseExample } from '#content/opening/opening.ts';
import type { Reading } from '../bulk-sql.ts';
import { readKata, type AttemptedKata } from './own-rows.ts';
import { oncePerVersion, type Version } from './read-version.ts';

/** Throws a `FolderError` unless the files have been parsed before, as every stored folder has. */
export const ownMaterial = (files: FolderFiles, { kata, pictures }: Pick<Version, 'kata' | 'pictures'>): Material =>
  withPictures(folderMaterial(parseWithoutMutants(files)), kata, pictures);

const readOwnMaterial = oncePerVersion((files, version): Material => ({
  ...ownMaterial(files, version),
  example: parseExample(version.opening),
}));

const readOurMaterial = oncePerKata(async (slug) =>
  withPictures(await readShippedMaterial(slug), slug, (await readShippedPictures(slug)).pictures),
);

/** `version` is a verdict's, and replaces the kata's own. After the first time, this costs no statement. */
export const readMaterial = (reading: Reading, { slug, own }: Kata, version?: number | null): Promise<Material> =>
  own ? readOwnMaterial(reading, slug, version ?? own.version) : readOurMaterial(slug);

/** The texts that an attempt has. Unlike `readMaterial`, this needs no build, so workers use it. Throws if the kata is gone. */
export async function readAttemptTexts(reading: Reading, attempt: AttemptedKata): Promise<KataTexts> {
  const kata = await readKata(reading, attempt);
  return kata?.own ? (await readMaterial(reading, kata)).texts : readKataTexts(attempt.kata);
}

/** For a verdict that the reader may see. Its `version` may have rules that an own kata has since lost. */
export async function readMaterialBySlug(
  reading: Reading,
  slug: string,
  version?: number | null,
): Promise<Material | undefined> {
  const kata = await readKata(reading, { kata: slug });
  return kata && readMaterial(reading, kata, version);
}
