import { expect, it } from 'vitest';
import { pushLimit } from '#contract/access/body-limits.ts';
import { type Operation, operations } from '#contract/api/operations.ts';
import { fileBytesMax, namedFiles, programFolders, programsMax } from '#contract/folder/files.ts';
import { addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { clientOf } from './testing/client.ts';

withServerDatabase();

const posting = (files = zebraFolder()) => ({
  method: 'POST',
  body: JSON.stringify({ files: Object.fromEntries(files) }),
});

async function somePusher() {
  const term = await someTerm();
  const path = `/cohorts/${term.cohortId}/katas`;
  const { ask } = await clientOf(term.instructor, 'push');
  return { ...term, path, ask, push: (files = zebraFolder()) => ask(path, posting(files)) };
}

it('an instructor pushes a kata, follows its check, and learns when a push changes nothing', async () => {
  const { path, ask, push } = await somePusher();
  const { said, body } = await push();
  const { slug, check: id } = body;
  expect([said, body]).toMatchObject([
    '202',
    { name: 'zebra-census', url: expect.stringContaining(`${path}/${slug}`) },
  ]);
  expect((await ask(`${path}/${slug}`)).body).toMatchObject({ version: null, check: { id, state: 'queued' } });

  const lines = [{ mark: 'bad', text: 'It fails.', details: ['Why.'], repeat: { file: 'solutions/a.ts', seed: 1 } }];
  await database().kataTask.update({ where: { id }, data: { state: 'running', steps: 4, stepsDone: 1, lines } });
  expect((await ask(`${path}/${slug}`)).body.check).toEqual({
    id,
    state: 'running',
    steps: 4,
    stepsDone: 1,
    lines,
    outcome: null,
  });

  await addOwnVersion(database(), slug, zebraFolder());
  expect((await push()).body).toMatchObject({ slug, check: null });
  expect((await ask(`${path}/${slug}`)).body).toMatchObject({ title: 'Zebra census', version: 1, withdrawn: false });
});

it('a repeated push keeps its check, and a push of other files replaces it', async () => {
  const { push } = await somePusher();
  const { slug, check } = (await push()).body;
  expect((await push()).body).toMatchObject({ slug, check });
  const later = (await push(zebraFolder({ title: 'Zebra count' }))).body;
  expect([later.slug, later.check === check]).toEqual([slug, false]);
});

it('only a push token pushes, and it can do nothing but what pushing needs', async () => {
  const { cohortId, instructor, path, ask } = await somePusher();
  for (const scope of ['read', 'practise'] as const)
    expect((await (await clientOf(instructor, scope)).ask(path, posting())).said).toBe('403 wrong-scope');
  const opened = [];
  for (const [name, { method, path: pattern }] of Object.entries<Operation>(operations))
    if ((await ask(pattern.replaceAll(/\{\w+\}/g, cohortId), { method })).said !== '403 wrong-scope') opened.push(name);
  expect(opened).toEqual(['listCohorts', 'pushKata', 'getOwnKata']);
});

it('only a cohort’s leaders push to it, and only its managers read a check', async () => {
  const { cohortId, member, path, push } = await somePusher();
  const { slug } = (await push()).body;
  const tries = async (actor: Actor) => {
    const { ask, said } = await clientOf(actor, 'push');
    return [(await ask(path, posting())).said, await said(`${path}/${slug}`)];
  };
  expect(await tries(await someActor(true))).toEqual(['202', '200']);
  expect(await tries(await member('Al', { role: 'instructor', assistant: true }))).toEqual(['403 not-allowed', '200']);
  for (const actor of [await member('Ada'), (await someTerm()).instructor])
    expect(await tries(actor)).toEqual(['404 not-found', '404 not-found']);
  await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: new Date() } });
  expect((await push()).said).toBe('409 archived');
});

it('the API lists a folder’s mistakes, and says when to push again after too many', async () => {
  const { instructor, path, ask, push } = await somePusher();
  expect(await push(zebraFolder({}, { 'suite.ts': '' }))).toMatchObject({
    said: '422 bad-folder',
    body: { error: { problems: ['suite.ts is empty. Write it.'] } },
  });
  expect((await ask(path, { method: 'POST', body: '{"files":{"kata.json":7}}' })).said).toBe('400 invalid');
  await database().rateLimit.update({ where: { key: `kata-upload:${instructor.id}` }, data: { points: 1000 } });
  const { said, headers } = await push();
  expect([said, headers.get('retry-after')]).toEqual(['429 rate-limited', expect.stringMatching(/^\d+$/)]);
});

it('the largest folder fits in a push, even if JSON escapes every byte', () => {
  const programs = programFolders.flatMap((folder) =>
    Array.from({ length: programsMax }, (_, at) => `${folder}/${'x'.repeat(250)}${at}.ts`),
  );
  const paths = [...namedFiles, ...programs];
  const { body } = posting(new Map(paths.map((path) => [path, '\u0001'.repeat(fileBytesMax)])));
  expect(body.length).toBeLessThan(pushLimit.bytes);
});
