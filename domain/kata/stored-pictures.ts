/**
 * A cohort's pictures. Each is stored once, under its hash, for as long as a version or an upload lists it. Checks no
 * policy. Hold the cohort's lock for `grades` to change them, or one upload could remove another's pictures.
 */
import type { PictureFiles } from '#content/folder-files/whole/read-pictures.ts';
import {
  cohortPictureBytesMax,
  inMebibytes,
  type PictureEntry,
  type PictureList,
  type PictureType,
  shownPictures,
} from '#contract/folder/pictures.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';

const { sql } = Prisma;

/** The hashes in a column that holds a `PictureList`. */
export const hashesIn = (list: Prisma.Sql): Prisma.Sql => sql`jsonb_path_query(${list}, '$.*.hash') #>> '{}'`;

/** The hashes that the cohort's versions and uploads list, apart from the upload for the kata `replaced`. */
const listedHashes = (cohortId: string, replaced = ''): Prisma.Sql => sql`
  select ${hashesIn(sql`pictures`)} from "OwnKata" k join (
    select kata, pictures from "KataVersion"
    union all select kata, pictures from "KataTask" where kata <> ${replaced}
  ) as lists on lists.kata = k.slug where k."cohortId" = ${cohortId}::uuid`;

const noRoom: PictureEntry = {
  kind: 'left-out',
  reason: `this cohort’s pictures may have ${inMebibytes(cohortPictureBytesMax)} together, in all versions. Shrink it, or delete a kata.`,
};

interface Pictured {
  pictures: PictureList;
  pictureFiles: PictureFiles;
}

/** The list for a new upload of `kata`, which leaves out the pictures that the cohort has no room for. */
export async function withinCohortTotal(
  reading: Reading,
  cohortId: string,
  kata: string,
  { pictures, pictureFiles }: Pictured,
): Promise<PictureList> {
  if (pictureFiles.size === 0) return pictures;
  const rows = await reading.$queryRaw<{ hash: string; bytes: number }[]>`
    select hash, octet_length(bytes) as bytes from "Picture"
    where "cohortId" = ${cohortId}::uuid and hash in (${listedHashes(cohortId, kata)})`;
  const held = new Set(rows.map(({ hash }) => hash));
  let total = rows.reduce((sum, { bytes }) => sum + bytes, 0);
  const fitting = new Map(Object.entries(pictures));
  for (const [path, { hash }] of shownPictures(pictures)) {
    const bytes = held.has(hash) ? 0 : pictureFiles.get(path)!.length;
    if (bytes > 0 && total + bytes > cohortPictureBytesMax) fitting.set(path, noRoom);
    else {
      held.add(hash);
      total += bytes;
    }
  }
  return Object.fromEntries(fitting);
}

/** List them in a version or an upload in the same transaction. */
export async function storePictures(
  transaction: Prisma.TransactionClient,
  cohortId: string,
  { pictures, pictureFiles }: Pictured,
): Promise<void> {
  for (const [path, { hash, type }] of shownPictures(pictures))
    await transaction.$executeRaw`
      insert into "Picture" ("cohortId", hash, type, bytes)
      values (${cohortId}::uuid, ${hash}, ${type}, ${pictureFiles.get(path)!}) on conflict do nothing`;
}

export async function removeUnlistedPictures(transaction: Prisma.TransactionClient, cohortId: string): Promise<void> {
  await transaction.$executeRaw`
    delete from "Picture" where "cohortId" = ${cohortId}::uuid and hash not in (${listedHashes(cohortId)})`;
}

export interface StoredPicture {
  type: PictureType;
  bytes: Uint8Array<ArrayBuffer>;
}

/** Undefined if the cohort has no such picture. */
export async function readPicture(
  reading: Reading,
  cohortId: string,
  hash: string,
): Promise<StoredPicture | undefined> {
  const [picture] = await reading.$queryRaw<StoredPicture[]>`
    select type, bytes from "Picture" where "cohortId" = ${cohortId}::uuid and hash = ${hash}`;
  return picture;
}

/** The bytes of a version's pictures. */
export async function readPictureFiles(reading: Reading, cohortId: string, list: PictureList): Promise<PictureFiles> {
  const files = new Map<string, Buffer>();
  for (const [path, { hash }] of shownPictures(list)) {
    const picture = await readPicture(reading, cohortId, hash);
    if (picture) files.set(path, Buffer.from(picture.bytes));
  }
  return files;
}
