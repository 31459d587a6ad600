/** Takes a kata's folder from an instructor, and queues its check. It parses the files, and runs none of them. */
import { type FolderEntries, FolderError } from '#content/folder-files/layout.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readWholeFolder, type WholeFolder } from '#content/folder-files/whole/whole-folder.ts';
import { listingOf, type Listing } from '#content/kata-definition/own-kata.ts';
import { isReservedSlug } from '#content/reserved-slugs.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { ownKatasMax, versionsMax, type Uploaded } from '#contract/folder/upload.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { newOwnSlug } from '#domain/kata/own-rows.ts';
import { encodeFiles } from '#domain/kata/stored-files.ts';
import { removeUnlistedPictures, storePictures, withinCohortTotal } from '#domain/kata/stored-pictures.ts';
import { whyPointsWouldMove } from '#domain/work/own-kata/versions.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { refused } from '#server/refusal.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { refusalToLead } from '../cohort/managed.ts';
import { queueTask } from '#domain/kata/queue-task.ts';
import { isArchived } from './manage.ts';
import { tidyFiles } from './packing/tidy-files.ts';

/**
 * A name that the cohort already has makes a new version of that kata. The problems may quote the author. Calls `list`
 * only once the actor may upload. `list` may throw a `FolderError`.
 */
export async function uploadFrom(
  actor: Actor,
  cohortId: string,
  list: () => Promise<FolderEntries>,
): Promise<Uploaded> {
  const refusal = (await refusalToLead(actor, cohortId)) ?? (await overLimit('kataUploads', actor.id));
  if (refusal) return refusal;
  // Without a check there is no report, yet a near miss may be why a file is missing, or why nothing has changed.
  let warned: { notes?: string[] } = {};
  try {
    const folder = readWholeFolder(await list());
    const notes = folder.remarks.lines.map(({ text, details }) => [text, ...details].join('\n'));
    if (notes.length > 0) warned = { notes };
    const files = tidyFiles(folder.files);
    const { description, starters } = parseFolder(files);
    if (isReservedSlug(description.slug) || isOwnKata(description.slug))
      throw new FolderError(
        `kata.json: this site already uses the slug ${description.slug}. Choose another, such as "our-${description.slug}".`,
      );
    const upload = {
      ...folder,
      cohortId,
      by: actor.id,
      name: description.slug,
      listing: listingOf(description, starters),
      files: encodeFiles(files),
    };
    // The lock takes a cohort's uploads in turn, so two with one name make one kata.
    const uploaded = await holdCohort(cohortId, 'grades', async (transaction, isOpen) =>
      isOpen ? store(transaction, upload) : isArchived,
    );
    return uploaded.kind === 'unchanged' ? { ...uploaded, ...warned } : uploaded;
  } catch (error) {
    if (error instanceof FolderError) return { kind: 'problems', problems: error.problems.map(visibleText), ...warned };
    throw error;
  }
}

interface Upload extends Pick<WholeFolder, 'pictures' | 'pictureFiles' | 'remarks'> {
  cohortId: string;
  by: string;
  /** The slug in its kata.json. */
  name: string;
  listing: Listing;
  files: Uint8Array<ArrayBuffer>;
}

async function store(transaction: Prisma.TransactionClient, upload: Upload): Promise<Uploaded> {
  const { cohortId, by, name, listing, files, pictureFiles, remarks } = upload;
  // The lock lets a worker finish adding a version.
  const [known] = await transaction.$queryRaw<{ slug: string; version: number | null }[]>`
    select slug, version from "OwnKata" where "cohortId" = ${cohortId}::uuid and name = ${name} for no key update`;
  const { slug, version } = known ?? { slug: newOwnSlug(), version: null };
  const check = { kata: slug, kind: 'check' } as const;
  const pictures = await withinCohortTotal(transaction, cohortId, slug, upload);
  const same = { files, pictures: { equals: pictures } };

  if (version !== null) {
    if (await transaction.kataVersion.count({ where: { kata: slug, number: version, ...same } })) {
      // A fit check's report is this version's own. Any other is about files that the author has given up.
      await transaction.kataTask.deleteMany({
        where: { ...check, OR: [{ outcome: null }, { NOT: { outcome: 'fit' } }] },
      });
      await removeUnlistedPictures(transaction, cohortId);
      return { kind: 'unchanged', slug, name };
    }
    if (version >= versionsMax)
      return refused(
        `A kata can have at most ${versionsMax} versions. Choose another slug in kata.json for a new kata.`,
      );
    const problem = await whyPointsWouldMove(transaction, slug, listing);
    if (problem !== null) return { kind: 'problems', problems: [problem] };
  } else {
    if (!known && (await transaction.ownKata.count({ where: { cohortId } })) >= ownKatasMax)
      return refused(`A cohort can have at most ${ownKatasMax} katas of its own. Delete one first.`);
    await transaction.ownKata.upsert({
      where: { slug },
      create: { slug, cohortId, name, listing, createdAt: now() },
      update: { listing },
    });
  }

  // A repeated request must not restart the check that it began.
  const begun = { ...check, ...same, remarks: { equals: remarks }, outcome: null };
  if (!(await transaction.kataTask.count({ where: begun }))) {
    await queueTask(transaction, { ...check, files, pictures, remarks });
    await storePictures(transaction, cohortId, { pictures, pictureFiles });
    await removeUnlistedPictures(transaction, cohortId);
    const detail = { kata: slug, title: listing.title };
    await keepChange(transaction, { kind: 'kata-uploaded', detail, by, cohort: cohortId });
  }
  const task = await transaction.kataTask.findFirstOrThrow({ where: check, select: { id: true } });
  return { kind: 'queued', slug, name, check: task.id };
}
