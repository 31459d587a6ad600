import { expect, it } from 'vitest';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { laterKatas } from '#content/reserved-slugs.ts';
import { kataArchiveLimit } from '#contract/access/body-limits.ts';
import { ownKatasMax, versionsMax } from '#contract/folder/upload.ts';
import { decodeFiles } from '#domain/kata/stored-files.ts';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { archiveCohort } from '../cohort/cohorts.ts';
import { copyCohort } from '../cohort/copy-course.ts';
import { someCohort } from '../incident/testing/own-incident.ts';
import { answerKataUpload } from './answer-upload.ts';
import { listOwnKatas, selectOptionalManagedKata } from './select-managed.ts';
import { entriesOf, zipOf } from './testing/archive.ts';
import { uploadKata } from './testing/upload.ts';

withServerDatabase();

const folder = zebraFolder();
const refused = (words: string) => ({ kind: 'refused', message: expect.stringContaining(words) as string });
const problems = (words: string) => ({ kind: 'problems', problems: [expect.stringContaining(words) as string] });

async function someUploader() {
  const learner = await someActor();
  const { cohort, instructor } = await someCohort(learner);
  return {
    cohort,
    instructor,
    learner,
    upload: (files: FolderFiles = folder) => uploadKata(instructor, cohort, files),
    tasks: () => database().kataTask.findMany({ where: { ownKata: { cohortId: cohort } } }),
    post: async (body: BodyInit, site = 'same-origin') => {
      const request = new Request('http://dojo.test', { method: 'POST', body, headers: { 'sec-fetch-site': site } });
      return (await answerKataUpload(instructor, cohort, request)).json() as Promise<unknown>;
    },
  };
}

it('uploads of one name at the same moment make one kata, one check and one entry in the log', async () => {
  const { cohort, instructor, upload, tasks } = await someUploader();
  const answers = await Promise.all([upload(), upload(), upload(new Map([...folder, ['.notes', 'Mine.']]))]);
  const [task, ...more] = await tasks();
  expect([decodeFiles(task!.files!), more]).toEqual([folder, []]);
  expect(answers).toEqual(
    answers.map(() => ({ kind: 'queued', slug: task!.kata, name: 'zebra-census', check: task!.id })),
  );
  expect(await database().change.count({ where: { cohortId: cohort, kind: 'kata-uploaded' } })).toBe(1);

  await upload(zebraFolder({ title: 'Second try' }));
  const kata = await selectOptionalManagedKata(instructor, cohort, task!.kata!);
  expect(kata).toMatchObject({ title: 'Second try', version: null, check: { state: 'queued', outcome: null } });
  expect(kata!.check!.id).not.toBe(task!.id);
  expect(await listOwnKatas(instructor, kata!.cohort)).toMatchObject([{ title: 'Second try', definition: null }]);
});

it('a new upload leaves the version in use, and going back to that version drops the check', async () => {
  const { cohort, instructor, upload, tasks } = await someUploader();
  const slug = await addOwnKata(database(), cohort);
  expect(await upload(zebraFolder({ title: 'Next' }))).toMatchObject({ kind: 'queued', slug });
  expect(await selectOptionalManagedKata(instructor, cohort, slug)).toMatchObject({
    title: 'Zebra census',
    version: 1,
  });
  const fromWindows = new Map([...folder].map(([path, text]) => [path, `\uFEFF${text.replaceAll('\n', '\r\n')}`]));
  expect(await upload(fromWindows)).toMatchObject({ kind: 'unchanged', slug });
  expect(await tasks()).toEqual([]);
});

it('an instructor learns at once of a mistake, a name of ours, and a change that would move points', async () => {
  const { cohort, learner, upload, tasks } = await someUploader();
  expect(await upload(zebraFolder({}, { 'kata.json': '{' }))).toEqual(problems('kata.json, line 1'));
  expect(await upload(zebraFolder({ slug: 'raft-election' }))).toEqual(problems('such as "our-raft-election"'));
  await someAttempt(database(), learner.id, { kata: await addOwnKata(database(), cohort), contract: 1 });
  expect(await upload(zebraFolder({ minutes: 239 }))).toEqual(problems('Learners have begun'));
  expect(await tasks()).toEqual([]);
});

it('an instructor uploads, updates and copies a folder with the name of a later kata of ours', async () => {
  const { upload } = await someUploader();
  for (const { slug } of laterKatas)
    expect(await upload(zebraFolder({ slug }))).toMatchObject({ kind: 'queued', name: slug });

  const other = await someUploader();
  const name = laterKatas[0]!.slug;
  const slug = await addOwnKata(database(), other.cohort, zebraFolder({ slug: name }));
  expect(await other.upload(zebraFolder({ slug: name, title: 'Next' }))).toMatchObject({ kind: 'queued', slug, name });
  const copy = (await copyCohort(other.instructor, { source: other.cohort, name: 'Spring' })) as { id: string };
  expect(await database().ownKata.findMany({ where: { cohortId: copy.id } })).toMatchObject([{ name, version: 1 }]);
});

it('only those who lead an open cohort upload, and not without end', async () => {
  const { cohort, instructor, learner, upload, tasks } = await someUploader();
  const assistant = await someActor();
  await database().membership.create({
    data: { cohortId: cohort, accountId: assistant.id, role: 'instructor', assistant: true },
  });
  expect(await uploadKata(learner, cohort, folder)).toEqual(refused('Cohort not found'));
  expect(await uploadKata(assistant, cohort, folder)).toEqual(refused('An assistant'));
  await archiveCohort(instructor, cohort, true);
  expect(await upload()).toEqual(refused('archived'));
  await archiveCohort(instructor, cohort, false);
  await Promise.all(Array.from({ length: 60 }, () => limits.kataUploads.take(instructor.id)));
  expect(await upload()).toEqual(refused('Too many uploads'));
  expect(await tasks()).toEqual([]);
});

it('a cohort has a limited number of katas, and a kata of versions', async () => {
  const { cohort: cohortId, upload } = await someUploader();
  const slug = await addOwnKata(database(), cohortId);
  await database().ownKata.update({ where: { slug }, data: { version: versionsMax } });
  expect(await upload(zebraFolder({ title: 'Next' }))).toEqual(refused('at most 100 versions'));
  const names = Array.from({ length: ownKatasMax - 1 }, (_, index) => `${slug}-${index}`);
  await database().ownKata.createMany({
    data: names.map((name) => ({ slug: name, name, cohortId, listing: {}, createdAt: new Date() })),
  });
  expect(await upload(zebraFolder({ slug: 'one-more' }))).toEqual(refused('at most 200 katas'));
});

it('a page sends a ZIP file or a folder’s files, and nothing too large or from another site', async () => {
  const { cohort, post } = await someUploader();
  await addOwnKata(database(), cohort);
  const archive = new Uint8Array(zipOf(entriesOf(folder, 'zebras/')));
  const form = new FormData();
  for (const [path, text] of folder) form.set(path, new Blob([text]));
  expect([await post(archive), await post(form)]).toMatchObject([{ kind: 'unchanged' }, { kind: 'unchanged' }]);
  expect(await post(archive, 'cross-site')).toEqual(refused('course’s page'));
  expect(await post(new Uint8Array(kataArchiveLimit.bytes + 1))).toEqual(problems('larger than 20 MiB'));
  expect(await post(new Blob(['cut'], { type: 'multipart/form-data; boundary=x' }))).toEqual(problems('one piece'));
});
