/** How a kata's pictures are stored, and how they travel. @slow */
import { expect, it } from 'vitest';
import { folderForm } from '#app/(teach)/cohorts/_katas/folder-form.ts';
import { type Contents, inMemory, png } from '#content/folder-files/testing/pictures.ts';
import { cohortPictureBytesMax, pictureBytesMax } from '#contract/folder/pictures.ts';
import { readVersion } from '#domain/kata/read-version.ts';
import { readPictureFiles } from '#domain/kata/stored-pictures.ts';
import { addOwnKata, addPicturedVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { packFolder } from '#ops/commands/kata/pack-folder.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { copyCohort } from '../cohort/copy-course.ts';
import { someCohort } from '../incident/testing/own-incident.ts';
import { answerKataUpload } from './answer-upload.ts';
import { deleteKata } from './manage.ts';
import { selectOptionalFolder } from './select-folder.ts';
import { selectOptionalLatestTexts } from './select-texts.ts';
import { zipOf } from './testing/archive.ts';
import { uploadFrom } from './upload.ts';

withServerDatabase();

function pictured(pictures: Record<string, Buffer | string>, slug = 'zebra-census') {
  const prompt = Object.keys(pictures).map((path) => `![](${encodeURI(path)})`);
  return [...zebraFolder({ slug }, { 'prompt.md': prompt.join('\n\n') }), ...Object.entries(pictures)];
}

async function someAuthor() {
  const learner = await someActor();
  const { cohort, instructor } = await someCohort(learner);
  const slug = await addOwnKata(database(), cohort);
  return {
    cohort,
    instructor,
    learner,
    slug,
    upload: (contents: Contents) => uploadFrom(instructor, cohort, async () => inMemory(contents)),
    accept: (contents: Contents) => addPicturedVersion(database(), cohort, slug, inMemory(contents)),
    async latest() {
      const { version, material } = (await selectOptionalLatestTexts(instructor, cohort, slug))!;
      return { version, pictures: material.pictures.list };
    },
    stored: () => database().picture.count({ where: { cohortId: cohort } }),
    post: async (body: BodyInit) => {
      const request = new Request('http://dojo.test', {
        method: 'POST',
        body,
        headers: { 'sec-fetch-site': 'same-origin' },
      });
      return (await answerKataUpload(instructor, cohort, request)).json() as Promise<unknown>;
    },
  };
}

it('a ZIP file, a chosen folder and a push bring the same pictures and the same remarks', async () => {
  const { cohort, instructor, slug, post, latest } = await someAuthor();
  const contents = [
    ...pictured({ 'img/Zähler 1.png': png(), 'huge.png': png(1, 1, pictureBytesMax), 'false.png': '<html>' }),
    ...Object.entries({ 'Steps.md': '## Go\n\nOn.\n', 'solution/node.py': '', 'unnamed.png': png(2) }),
  ].map(([path, content]) => [path === 'kata.json' ? 'Kata.json' : path, content] as const);
  const { check } = (await post(
    new Uint8Array(zipOf(contents.map(([name, data]) => ({ name: `a/${name}`, data })))),
  )) as { check: string };
  expect(await latest()).toMatchObject({
    version: null,
    pictures: {
      'img/Zähler 1.png': { kind: 'picture', width: 40 },
      'huge.png': { reason: expect.stringContaining('larger than 2 MiB') },
      'false.png': { reason: expect.stringContaining('not a PNG') },
    },
  });
  const { remarks } = await database().kataTask.findUniqueOrThrow({ where: { id: check } });
  expect(JSON.stringify(remarks)).toMatch(/unnamed\.png.*Steps\.md is ignored.*solutions\/node\.py/);

  // Any difference would replace the check.
  const form = await folderForm(
    new Map(contents.map(([path, content]) => [path, new File([new Uint8Array(Buffer.from(content))], path)])),
  );
  expect([form.has('unnamed.png'), await post(form)]).toMatchObject([false, { slug, check }]);
  const { ask } = await clientOf(instructor, 'push');
  const body = JSON.stringify(packFolder(inMemory(contents)).body);
  expect((await ask(`/cohorts/${cohort}/katas`, { method: 'POST', body })).body).toMatchObject({ slug, check });
});

it('a picture that is a link or a bomb in its ZIP file is left out, and the upload goes on', async () => {
  const { post, latest } = await someAuthor();
  const odd = { 'link.png': { mode: 0o120777 }, 'bomb.png': { data: Buffer.alloc(5e6), claims: 100 } };
  const entries = pictured({ 'link.png': '/a', 'bomb.png': '' }).map(([name, data]) => ({
    name,
    data,
    ...odd[name as 'link.png'],
  }));
  expect(await post(new Uint8Array(zipOf(entries)))).toMatchObject({ kind: 'queued' });
  expect(JSON.stringify((await latest()).pictures)).toMatch(/damaged.*is a link|is a link.*damaged/);
});

it('a picture is stored once, a changed one makes a new version, and one that nothing lists is removed', async () => {
  const { cohort, instructor, learner, slug, upload, accept, latest, stored } = await someAuthor();
  const first = pictured({ 'a.png': png(), 'b.png': png() });
  await accept(first);
  const { slug: second } = (await upload(pictured({ 'c.png': png() }, 'second'))) as { slug: string };
  expect(await stored()).toBe(1);
  for (const width of [1, 2])
    expect(await upload(pictured({ 'a.png': png(), 'b.png': png(width) }))).toMatchObject({ kind: 'queued' });
  expect(await stored()).toBe(2);
  expect(await upload([...first, ['step.md', '']])).toMatchObject({
    kind: 'unchanged',
    notes: ['Ignored: step.md.', expect.stringContaining('If you mean steps.md')],
  });
  expect([await stored(), (await latest()).version]).toEqual([1, 2]);
  expect(await selectOptionalLatestTexts(learner, cohort, slug)).toBeNull();

  await deleteKata(instructor, { cohort, kata: slug });
  expect(await stored()).toBe(1);
  await deleteKata(instructor, { cohort, kata: second });
  expect(await stored()).toBe(0);
});

it('a cohort without room leaves out new pictures, and keeps those that it has', async () => {
  const { cohort, upload, accept, latest } = await someAuthor();
  await accept(pictured({ 'old.png': png() }));
  await database().$executeRaw`
    update "Picture" set bytes = convert_to(repeat('x', ${cohortPictureBytesMax}::int), 'UTF8') where "cohortId" = ${cohort}::uuid`;
  expect(await upload(pictured({ 'new.png': png(2), 'old.png': png() }))).toMatchObject({ kind: 'queued' });
  expect((await latest()).pictures).toMatchObject({
    'new.png': { reason: expect.stringContaining('100 MiB together') },
    'old.png': { kind: 'picture' },
  });
});

it('a download uploads as the same version, and a copy of the cohort has the newest pictures', async () => {
  const { cohort, instructor, slug, post, accept } = await someAuthor();
  await accept(pictured({ 'img/ring.png': png(1) }));
  await accept(pictured({ 'img/ring.png': png(2) }));
  const { body } = (await selectOptionalFolder(instructor, cohort, slug, null))!;
  expect(await post(await new Response(body).arrayBuffer())).toEqual({ kind: 'unchanged', slug, name: 'zebra-census' });

  const { id } = (await copyCohort(instructor, { source: cohort, name: 'Spring', firstDay: '2087-02-03' })) as {
    id: string;
  };
  await deleteKata(instructor, { cohort, kata: slug });
  const copy = await database().ownKata.findFirstOrThrow({ where: { cohortId: id } });
  const { pictures } = await readVersion(database(), copy.slug, 1);
  expect([...(await readPictureFiles(database(), id, pictures))]).toEqual([['img/ring.png', png(2)]]);
  expect(await database().picture.count({ where: { cohortId: id } })).toBe(1);
});

it('an author whose task is missing learns of the file that may hold it', async () => {
  const { upload } = await someAuthor();
  const renamed = [...zebraFolder()].map(([path, text]) => [path.replace('prompt', 'README'), text] as const);
  expect(await upload(renamed)).toMatchObject({
    problems: [expect.stringContaining('prompt.md is missing')],
    notes: ['Ignored: README.md.', 'README.md is ignored. If you mean prompt.md, give it that name.'],
  });
});
