/** The folders that a cohort's managers may download. They hold suites and solutions. */
import { listFolder } from '#content/folder-files/list-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { ourSlug, templateIn, withSlug } from '#content/folder-files/template.ts';
import { readWholeFolder } from '#content/folder-files/whole/whole-folder.ts';
import { readVersion } from '#domain/kata/read-version.ts';
import { readPictureFiles } from '#domain/kata/stored-pictures.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectManagedCohort } from '../cohort/managed.ts';
import { writeArchive } from './packing/write-archive.ts';
import { selectOptionalManagedKata } from './select-managed.ts';

/** The counter. Null unless the actor manages the cohort. */
export const selectOptionalTemplate = async (actor: Actor, cohortId: string) =>
  (await selectManagedCohort(actor, cohortId)) && writeArchive(readFolder(templateIn(process.cwd())));

/** A kata that we ship as a folder, under a slug that an upload may take. Checks no policy. */
export function packCopy(slug: string) {
  const { files, pictureFiles } = readWholeFolder(listFolder(templateIn(process.cwd(), slug)));
  return writeArchive(withSlug(files, ourSlug(slug)), pictureFiles);
}

/** `version` may be any string, and null asks for the newest. Null unless the actor manages the kata, and it has that one. */
export async function selectOptionalFolder(actor: Actor, cohortId: string, slug: string, version: string | null) {
  const newest = (await selectOptionalManagedKata(actor, cohortId, slug))?.version ?? 0;
  const number = Number(version ?? newest);
  if (!Number.isInteger(number) || number < 1 || number > newest) return null;
  const { files, pictures } = await readVersion(database(), slug, number);
  return writeArchive(files, await readPictureFiles(database(), cohortId, pictures));
}
