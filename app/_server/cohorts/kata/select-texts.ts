/** The texts that a cohort's managers preview of an own kata: those of its latest upload, or else its newest version's. */
import type { FolderFiles } from '#content/folder-files/layout.ts';
import type { Material } from '#content/kata-files/material.ts';
import { type PictureList, type TextFile, textFiles } from '#contract/folder/pictures.ts';
import { ownMaterial, readMaterial } from '#domain/kata/read-material.ts';
import { decodeFiles } from '#domain/kata/stored-files.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { type ManagedKata, selectOptionalManagedKata } from './select-managed.ts';

interface LatestFolder {
  /** Null for an upload that is being checked, or has not passed. */
  version: number | null;
  files: FolderFiles;
  pictures: PictureList;
}

async function readLatestFolder({ slug }: ManagedKata): Promise<LatestFolder | undefined> {
  // One statement, because a check that ends turns its upload into a version.
  const [row] = await database().$queryRaw<(Omit<LatestFolder, 'files'> & { files: Uint8Array })[]>`
    select null::int as version, files, pictures from "KataTask" where kata = ${slug} and files is not null
    union all select number, files, pictures from "KataVersion" where kata = ${slug}
      and number = (select version from "OwnKata" where slug = ${slug})
    order by version nulls first limit 1`;
  return row && { ...row, files: decodeFiles(row.files) };
}

export async function listLatestTexts(kata: ManagedKata): Promise<TextFile[]> {
  const latest = await readLatestFolder(kata);
  return textFiles.filter((file) => latest?.files.get(file)?.trim());
}

export interface LatestTexts extends Pick<LatestFolder, 'version'> {
  kata: ManagedKata;
  material: Material;
}

/** Null unless the actor manages the kata, and it has an upload or a version. Both ids may be any string. */
export async function selectOptionalLatestTexts(
  actor: Actor,
  cohortId: string,
  slug: string,
): Promise<LatestTexts | null> {
  const kata = await selectOptionalManagedKata(actor, cohortId, slug);
  const latest = kata && (await readLatestFolder(kata));
  if (!kata || !latest) return null;
  const { version, files, pictures } = latest;
  const material =
    version !== null && kata.definition
      ? await readMaterial(database(), kata.definition, version)
      : ownMaterial(files, { kata: slug, pictures });
  return { kata, version, material };
}
