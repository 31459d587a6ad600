/** Gives a cohort its own kata, without the upload and the check. It is the counter, under words that nothing else has. */
import type { FolderEntries, FolderFiles } from '#content/folder-files/layout.ts';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { templateIn } from '#content/folder-files/template.ts';
import { readWholeFolder } from '#content/folder-files/whole/whole-folder.ts';
import { listingOf } from '#content/kata-definition/own-kata.ts';
import type { Description } from '#contract/folder/description.ts';
import { starterFiles } from '#contract/folder/files.ts';
import { addVersion } from '#domain/work/own-kata/versions.ts';
import { root } from '#ops/build/root.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { newOwnSlug } from '../own-rows.ts';
import { storePictures } from '../stored-pictures.ts';

/** Each of the kata's texts has this word, in some case, so a test can search a page for all of them at once. */
export const secretWord = /zebra/i;

/** `described` replaces fields of kata.json, and `files` replaces whole files. */
export function zebraFolder(described: Partial<Description> = {}, files: Record<string, string> = {}): FolderFiles {
  const counter = readFolder(templateIn(root));
  const { description } = parseJudgedParts(counter);
  const rules = Object.entries(description.rules).map(([id, rule]) => [
    id,
    {
      title: `Zebra: ${rule.title}`,
      headline: `A zebra broke ${id}`,
      explanation: `Zebras agree. ${rule.explanation}`,
    },
  ]);
  const json = {
    ...description,
    slug: 'zebra-census',
    title: 'Zebra census',
    shortTitle: 'Zebras',
    summary: 'Count the zebras on every node.',
    rules: Object.fromEntries(rules) as unknown,
    ownStarter: starterFiles.some((path) => path in files) || undefined,
    ...described,
  };
  return new Map([
    ...counter,
    ['kata.json', JSON.stringify(json, null, 2)],
    ['prompt.md', `Rangers count zebras.\n\n${counter.get('prompt.md')!.replace(/^# .*/, '')}`],
    ['hints.md', '## Count zebras per node\n\nEach ranger keeps a tally.\n'],
    ['opening.md', 'No two zebras have the same stripes.\n'],
    ...Object.entries(files),
  ]);
}

/** Returns its slug. */
export async function addOwnKata(database: PrismaClient, cohortId: string, files = zebraFolder()): Promise<string> {
  const { description } = parseJudgedParts(files);
  const slug = newOwnSlug();
  await database.ownKata.create({
    data: { slug, cohortId, name: description.slug, listing: listingOf(description), createdAt: new Date() },
  });
  await addOwnVersion(database, slug, files);
  return slug;
}

export const addOwnVersion = (database: PrismaClient, slug: string, files: FolderFiles) =>
  database.$transaction((transaction) => addVersion(transaction, slug, { files, pictures: {} }));

/** The same with the folder's pictures. Returns their list. */
export async function addPicturedVersion(
  database: PrismaClient,
  cohortId: string,
  slug: string,
  entries: FolderEntries,
) {
  const folder = readWholeFolder(entries);
  await database.$transaction(async (transaction) => {
    await storePictures(transaction, cohortId, folder);
    await addVersion(transaction, slug, folder);
  });
  return folder.pictures;
}
