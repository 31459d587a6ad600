// @slow
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { folderKatas } from '#content/catalogue.ts';
import { decodeText } from '#contract/text/codec.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { someEditor } from '#server/cohorts/assignment/testing/editor.ts';
import { uploadKata } from '#server/cohorts/kata/testing/upload.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { listCopyableKatas, selectOptionalCopy } from './copyable-katas.ts';

withServerDatabase();

const kata = 'quorum-register';

it.each(folderKatas)('an instructor can upload their download of $slug as it is', async ({ slug }) => {
  const { cohort, instructor } = await someEditor();
  const copy = (await selectOptionalCopy(instructor, cohort, slug))!;
  expect(copy.name).toBe(`our-${slug}.zip`);
  const entries = Object.entries(unzipSync(await new Response(copy.body).bytes()));
  const files = new Map(entries.map(([path, bytes]) => [path.replace(`our-${slug}/`, ''), decodeText(bytes)]));
  expect(await uploadKata(instructor, cohort, files)).toMatchObject({ kind: 'queued', name: `our-${slug}` });
});

it('only a kata in a folder can be downloaded, and only through a cohort that one manages', async () => {
  const { cohort, instructor } = await someEditor();
  for (const slug of ['raft-election', '../folder-files/counter', ''])
    expect(await selectOptionalCopy(instructor, cohort, slug)).toBeNull();
  expect(await selectOptionalCopy((await someEditor()).instructor, cohort, kata)).toBeNull();
});

it('a learner gains no solution by leading a cohort of their own', async () => {
  const { cohort, instructor } = await someEditor();
  const strict = (await someEditor()).cohort;
  await database().cohort.update({ where: { id: strict }, data: { closedUntilPass: true } });
  await database().membership.create({ data: { cohortId: strict, accountId: instructor.id, role: 'learner' } });
  expect(await listCopyableKatas(instructor)).toEqual([]);
  expect(await selectOptionalCopy(instructor, cohort, kata)).toBeNull();
});

it('a running clock closes that kata’s folder', async () => {
  const { cohort, instructor } = await someEditor();
  await someAttempt(database(), instructor.id, { kata, mode: 'timed' });
  expect(await selectOptionalCopy(instructor, cohort, kata)).toBeNull();
  expect(await selectOptionalCopy(instructor, cohort, 'causal-broadcast')).not.toBeNull();
});
