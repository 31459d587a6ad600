/** What a cohort's managers preview of an own kata. */
import type { FolderFiles } from '#content/folder-files/layout.ts';
import type { PictureList } from '#contract/folder/pictures.ts';
import { decodeFiles } from '#domain/kata/stored-files.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { type ManagedKata, selectOptionalManagedKata } from './select-managed.ts';

export interface LatestFolder {
  kata: ManagedKata;
  /** Null for an upload that is being checked, or has not passed. */
  version: number | null;
  files: FolderFiles;
  pictures: PictureList;
}

/**
 * The latest upload, or else the newest version. Null unless the actor manages the kata, and it has either. Both ids may
 * be any string.
 */
export async function selectOptionalLatestFolder(
  actor: Actor,
  cohortId: string,
  slug: string,
): Promise<LatestFolder | null> {
  const kata = await selectOptionalManagedKata(actor, cohortId, slug);
  if (kata === null) return null;
  // One statement, because a check that ends turns its upload into a version.
  const [row] = await database().$queryRaw<{ version: number | null; files: Uint8Array; pictures: PictureList }[]>`
    select null::int as version, files, pictures from "KataTask" where kata = ${slug} and files is not null
    union all select number, files, pictures from "KataVersion" where kata = ${slug}
      and number = (select version from "OwnKata" where slug = ${slug})
    order by version nulls first limit 1`;
  return row ? { ...row, kata, files: decodeFiles(row.files) } : null;
}
